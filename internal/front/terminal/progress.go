package terminal

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/mattn/go-runewidth"
	"github.com/vbauerster/mpb/v8"
	"github.com/vbauerster/mpb/v8/decor"
)

const (
	// showAfter delays the progress display, so that short commands have none.
	showAfter = 500 * time.Millisecond
	// logInterval is the time between two lines of progress in a file or a pipe.
	logInterval = 30 * time.Second

	defaultWidth = 80
	barWidth     = 20
)

// Progress displays the status of long work. On a terminal it is one line, which is erased when it ends. A file or
// a pipe gets a line after each logInterval. A nil Progress displays nothing.
type Progress struct {
	start time.Time

	mu     sync.Mutex
	timer  *time.Timer
	done   int64
	status func() string // formats the status; may be nil
	bar    *mpb.Bar
	bars   *mpb.Progress
	ended  bool
}

// NewProgress returns a display that appears after a delay. It returns nil unless w is a file, because another
// goroutine writes to it. total is the maximum for At; if it is 0, the display has a spinner instead of a bar.
func NewProgress(w io.Writer, total int64) *Progress {
	return newProgress(w, total, logInterval)
}

func newProgress(w io.Writer, total int64, interval time.Duration) *Progress {
	if _, isFile := w.(*os.File); !isFile {
		return nil
	}
	p := &Progress{start: time.Now()}
	p.mu.Lock()
	defer p.mu.Unlock()
	if Dynamic(w) {
		p.timer = time.AfterFunc(showAfter, func() { p.show(w, total) })
	} else {
		p.timer = time.AfterFunc(interval, func() { p.log(w, interval) })
	}
	return p
}

// Say sets the status text. A narrow terminal omits its last clauses, which semicolons separate.
func (p *Progress) Say(text string) {
	if p == nil {
		return
	}
	p.mu.Lock()
	p.status = func() string { return text }
	p.mu.Unlock()
}

// At sets the amount of work done, and a function that formats the status when it is displayed.
func (p *Progress) At(done int64, status func() string) {
	if p == nil {
		return
	}
	p.mu.Lock()
	p.done, p.status = done, status
	bar := p.bar
	p.mu.Unlock()
	if bar != nil {
		bar.SetCurrent(done)
	}
}

// text returns the status. The caller must not hold the lock, which the function of At may need.
func (p *Progress) text() string {
	p.mu.Lock()
	status := p.status
	p.mu.Unlock()
	if status == nil {
		return "working"
	}
	return status()
}

// log writes a line, and schedules the next.
func (p *Progress) log(w io.Writer, interval time.Duration) {
	text := p.text()
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.ended {
		fmt.Fprintf(w, "%v: %s\n", time.Since(p.start).Round(time.Second), text)
		p.timer.Reset(interval)
	}
}

// show starts the bar.
func (p *Progress) show(w io.Writer, total int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ended {
		return
	}
	filler := 1 // the spinner
	if total > 0 {
		filler = barWidth
	}
	const margins = 2
	line := mpb.PrependDecorators(decor.Any(func(decor.Statistics) string {
		seconds := fmt.Sprintf(", %.1f s", time.Since(p.start).Seconds())
		return fit(p.text(), cmp.Or(Width(w), defaultWidth)-len(seconds)-filler-margins) + seconds
	}))
	p.bars = mpb.New(mpb.WithOutput(w), mpb.WithWidth(filler), mpb.WithRefreshRate(150*time.Millisecond))
	if total > 0 {
		p.bar = p.bars.AddBar(total+1, line, mpb.BarRemoveOnComplete()) // the extra unit prevents completion before End
	} else {
		p.bar = p.bars.AddSpinner(0, line, mpb.BarRemoveOnComplete())
	}
	p.bar.SetCurrent(p.done)
}

// fit shortens a status to some columns, by whole clauses if that is enough.
func fit(text string, columns int) string {
	columns = max(columns, 1)
	for runewidth.StringWidth(text) > columns {
		last := strings.LastIndex(text, "; ")
		if last < 0 {
			return runewidth.Truncate(text, columns, "…")
		}
		text = text[:last]
	}
	return text
}

// End erases the display.
func (p *Progress) End() {
	if p == nil {
		return
	}
	p.mu.Lock()
	p.timer.Stop()
	p.ended = true
	bar, bars := p.bar, p.bars
	p.mu.Unlock()
	if bar != nil {
		bar.Abort(true)
		bars.Wait()
	}
}
