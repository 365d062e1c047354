package debug

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"
	"time"

	"molly/dedalus"
	"molly/node"
	"molly/node/session"
	"molly/node/trace"
)

//go:embed page
var page embed.FS

// Explainer writes why a tuple holds or does not in an execution.
type Explainer = func(w *node.World, tuple string, out io.Writer) error

// Options configures a Server.
type Options struct {
	// Title is the heading of the page.
	Title string
	// Header is the header of saved traces.
	Header trace.Header
	// Commands are the command types that the page offers.
	Commands []string
	// Explain is nil if the target has no lineage.
	Explain Explainer
	// ExplainRun returns the replacement of Explain for a trace whose description names a spec's run in
	// rounds, and otherwise nil. It may be nil.
	ExplainRun func(about string) Explainer
	// Sources are the Dedalus files of the target. The page reports one that changes.
	Sources []dedalus.Source
	// Rules lists the rules that fired in a node's last step. It is nil if the target has no rules.
	Rules func(w *node.World, n int) (any, error)
	// Save writes a trace to a file on the server's machine. If it is nil, the page offers only
	// downloads.
	Save func(file string, t *trace.Trace) error
	// Unsavable, if set, is the reason why a trace of this session would not replay. The server then
	// refuses to save or download one.
	Unsavable error
	// Recorded hides the controls that take new steps, for nodes that only play back a recording.
	Recorded bool
	// Witnesses are the steps of a recording that show its violation, numbered from 0, and Related are
	// the other steps that it depends on. The page marks both, and Server.Open goes to the last witness.
	Witnesses, Related []int
}

// maxBody is the maximum size of a request body, in bytes.
const maxBody = 16 << 20

// Server serves one session.
type Server struct {
	options Options
	token   string
	host    string // the required Host header

	mu       sync.Mutex // guards the fields below
	session  *session.Session
	states   []stateView      // by number; only appended to
	named    map[int]struct{} // states that were given names
	stops    []int            // the states at which a request stopped cutting or healing links
	verdict  string           // the violation at the end of a recording
	opened   *openedRun       // nil unless the last trace that was opened is a run in rounds
	version  int
	changed  chan struct{} // closed at each change
	search   *activeSearch // nil if no search is running
	shown    *view         // the last view of the session
	breaks   []breakpoint
	message  string // the outcome of the last search or run
	finished bool
}

// New returns a server that takes ownership of a session. It shows fewer details of the steps
// that were already taken, so prefer Server.Open for loading a trace.
func New(x *session.Session, o Options) *Server {
	secret := make([]byte, 16)
	_, _ = rand.Read(secret) // it never fails
	s := &Server{options: o, token: hex.EncodeToString(secret), session: x, named: map[int]struct{}{}, changed: make(chan struct{})}
	s.states = []stateView{{Parent: -1, Node: -1, From: -1, Cause: -1, Text: "initial state"}}
	for _, st := range x.States[1:] {
		s.states = append(s.states, stateView{
			N: st.Number, Parent: st.Parent.Number, Depth: st.Depth, Text: st.Kind.String(), Kind: st.Kind.String(), Type: st.Type, Node: st.Node, From: -1, Cause: -1, Broken: st.Broken,
		})
	}
	for i, st := range x.Current.Path() {
		s.states[st.Number] = s.state(st, x.World.Events()[i])
	}
	x.Seen = s.addState
	return s
}

// encode returns the JSON of a value, or a JSON string with the encoding error.
func encode(v any) json.RawMessage {
	text, err := json.Marshal(v)
	if err != nil {
		text, _ = json.Marshal("cannot be encoded as JSON: " + err.Error())
	}
	return text
}

// Serve serves on a listener until the context ends. It first passes the page's URL to tell.
func (s *Server) Serve(ctx context.Context, l net.Listener, tell func(url string)) error {
	s.host = l.Addr().String()
	server := &http.Server{Handler: s, ReadHeaderTimeout: 10 * time.Second, BaseContext: func(net.Listener) context.Context { return ctx }}
	tell("http://" + s.host + "/" + s.token + "/")
	watching, stopWatching := context.WithCancel(ctx)
	defer stopWatching()
	go s.watchProcesses(watching)
	done := make(chan error, 1)
	go func() { done <- server.Serve(l) }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
	}
	s.mu.Lock()
	s.finished = true
	search := s.search
	s.stopSearch()
	s.notify()
	s.mu.Unlock()
	if search != nil {
		<-search.done // the caller closes the session next
	}
	short, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	if server.Shutdown(short) != nil {
		_ = server.Close() // an event stream is still open
	}
	return context.Cause(ctx)
}

// ServeHTTP answers one request.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cache-Control", "no-store")
	if !s.isOwnHost(r.Host) {
		http.Error(w, "invalid Host header: use the URL that the debugger printed", http.StatusForbidden)
		return
	}
	if origin := r.Header.Get("Origin"); origin != "" && origin != "http://"+r.Host {
		http.Error(w, "cross-origin requests are not allowed", http.StatusForbidden)
		return
	}
	token, rest, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	if subtle.ConstantTimeCompare([]byte(token), []byte(s.token)) != 1 {
		http.Error(w, "missing or invalid token: use the URL that the debugger printed", http.StatusForbidden)
		return
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxBody)
	switch r.Method {
	case http.MethodGet:
		s.get(w, r, rest)
	case http.MethodPost:
		if r.Header.Get("Content-Type") != "application/json" {
			http.Error(w, "Content-Type must be application/json", http.StatusUnsupportedMediaType)
			return
		}
		s.post(w, r, rest)
	default:
		http.Error(w, "unknown endpoint", http.StatusMethodNotAllowed)
	}
}

// isOwnHost reports whether a Host header names this server. Rejecting other names prevents DNS
// rebinding.
func (s *Server) isOwnHost(host string) bool {
	if host == s.host {
		return true
	}
	name, port, err := net.SplitHostPort(host)
	_, own, _ := net.SplitHostPort(s.host)
	return err == nil && port == own && (name == "localhost" || name == "127.0.0.1")
}

func (s *Server) get(w http.ResponseWriter, r *http.Request, endpoint string) {
	switch endpoint {
	case "":
		endpoint = "index.html"
	case "view":
		since, _ := strconv.Atoi(r.URL.Query().Get("since")) // a missing value is 0, which selects all states
		s.mu.Lock()
		v := s.view(since)
		s.mu.Unlock()
		writeJSON(w, v)
		return
	case "event":
		number, _ := strconv.Atoi(r.URL.Query().Get("state")) // a missing value is 0, which event rejects
		s.mu.Lock()
		defer s.mu.Unlock()
		err := errBusy
		var v eventView
		if s.search == nil {
			v, err = s.event(number)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusConflict)
			return
		}
		writeJSON(w, v)
		return
	case "events":
		s.events(w, r)
		return
	case "trace":
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.search != nil {
			http.Error(w, errBusy.Error(), http.StatusConflict)
			return
		}
		if s.options.Unsavable != nil {
			http.Error(w, s.options.Unsavable.Error(), http.StatusConflict)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Content-Disposition", `attachment; filename="path.trace"`)
		_ = s.trace().Write(w) // a truncated trace lacks its end marker
		return
	}
	text, err := page.ReadFile(path.Join("page", path.Clean("/"+endpoint)))
	if err != nil {
		http.NotFound(w, r)
		return
	}
	types := map[string]string{".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8"}
	w.Header().Set("Content-Type", types[path.Ext(endpoint)])
	_, _ = w.Write(text) // a write error means that the client has gone
}

// writeJSON writes a JSON response.
func writeJSON(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	e := json.NewEncoder(w)
	_ = e.Encode(v) // a write error means that the client has gone
}

// events streams a server-sent event for each change, after which the page fetches the view.
func (s *Server) events(w http.ResponseWriter, r *http.Request) {
	flush, ok := w.(http.Flusher)
	if !ok {
		http.Error(w, "streaming is not supported", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	for {
		s.mu.Lock()
		version, changed, finished := s.version, s.changed, s.finished
		s.mu.Unlock()
		if finished {
			fmt.Fprint(w, "event: end\ndata: {}\n\n")
			flush.Flush()
			return
		}
		fmt.Fprintf(w, "data: %d\n\n", version)
		flush.Flush()
		select {
		case <-changed:
		case <-r.Context().Done():
			return
		case <-time.After(20 * time.Second):
		}
	}
}

// notify wakes all event streams. s.mu must be held.
func (s *Server) notify() {
	s.version++
	close(s.changed)
	s.changed = make(chan struct{})
}

var errBusy = errors.New("a search is running: cancel it first")
