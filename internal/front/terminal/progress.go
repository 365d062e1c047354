package terminal

import (
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/vbauerster/mpb/v8"
	"github.com/vbauerster/mpb/v8/decor"
)

// showAfter delays the progress display, so that short commands have none.
const showAfter = 500 * time.Millisecond

// Progress is a progress display that is erased when it ends. A nil Progress displays nothing.
type Progress struct {
	start time.Time
	timer *time.Timer

	mu     sync.Mutex
	done   int64
	status func() string // formats the status; may be nil
	bar    *mpb.Bar
	bars   *mpb.Progress
	ended  bool
}

// NewProgress returns a display that appears after a short delay, or nil if w is not a terminal.
// total is the maximum for At; if it is 0, the display has a spinner instead of a bar.
func NewProgress(w io.Writer, total int64) *Progress {
	if !Dynamic(w) {
		return nil
	}
	p := &Progress{start: time.Now()}
	p.timer = time.AfterFunc(showAfter, func() { p.show(w, total) })
	return p
}

// logInterval is the least time between two lines of a progress log.
const logInterval = 10 * time.Second

// NewLog is NewProgress for work that takes many minutes. If w is not a terminal, report writes a
// line to it, at most once per logInterval.
func NewLog(w io.Writer) (report func(status string), end func()) {
	if p := NewProgress(w, 0); p != nil {
		return p.Say, p.End
	}
	start, next := time.Now(), logInterval
	return func(status string) {
		if elapsed := time.Since(start); elapsed >= next {
			next = elapsed + logInterval
			fmt.Fprintf(w, "%v: %s\n", elapsed.Round(time.Second), status)
		}
	}, func() {}
}

// Say sets the status text.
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

// show starts the bar.
func (p *Progress) show(w io.Writer, total int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ended {
		return
	}
	p.bars = mpb.New(mpb.WithOutput(w), mpb.WithWidth(32), mpb.WithRefreshRate(150*time.Millisecond))
	line := mpb.PrependDecorators(decor.Any(func(decor.Statistics) string { return p.line() }))
	if total > 0 {
		p.bar = p.bars.AddBar(total+1, line, mpb.BarRemoveOnComplete()) // the extra unit prevents completion before End
	} else {
		p.bar = p.bars.AddSpinner(0, line, mpb.BarRemoveOnComplete())
	}
	p.bar.SetCurrent(p.done)
}

// line returns the status and the elapsed time.
func (p *Progress) line() string {
	p.mu.Lock()
	status := p.status
	p.mu.Unlock()
	seconds := fmt.Sprintf("%.1f s ", time.Since(p.start).Seconds())
	if status == nil {
		return seconds
	}
	return status() + ", " + seconds
}

// End erases the display.
func (p *Progress) End() {
	if p == nil {
		return
	}
	p.timer.Stop()
	p.mu.Lock()
	p.ended = true
	bar, bars := p.bar, p.bars
	p.mu.Unlock()
	if bar != nil {
		bar.Abort(true)
		bars.Wait()
	}
}
