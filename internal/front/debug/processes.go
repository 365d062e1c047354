package debug

import (
	"bytes"
	"context"
	"os"
	"strings"
	"time"

	"molly/node"
)

// logOf returns the end of a node's standard error, or "" if it has none.
func logOf(n node.Node) string {
	logger, ok := n.(node.Logger)
	if !ok {
		return ""
	}
	return strings.TrimPrefix(strings.ReplaceAll(logger.Log(), "\n  ", "\n"), "\n")
}

// changedFile returns a file that is newer than the process of a node, or "".
func changedFile(n node.Node) string {
	if process, ok := n.(interface{ ChangedFile() string }); ok {
		return process.ChangedFile()
	}
	return ""
}

// changedSource returns the name of a Dedalus file that no longer has the loaded text, or "".
func (s *Server) changedSource() string {
	for _, source := range s.options.Sources {
		if source.Path == "" {
			continue
		}
		// Reading a pipe again would block.
		if info, err := os.Stat(source.Path); err != nil || !info.Mode().IsRegular() {
			continue
		}
		if now, err := os.ReadFile(source.Path); err == nil && !bytes.Equal(now, source.Bytes()) {
			return source.Name
		}
	}
	return ""
}

// watchProcesses notifies the page of new log lines and changed files until the context ends. A log has
// its own pipe, so a line can arrive after the response of the step that wrote it.
func (s *Server) watchProcesses(ctx context.Context) {
	ticker := time.NewTicker(250 * time.Millisecond)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		s.mu.Lock()
		if s.processesChanged() {
			s.notify()
		}
		s.mu.Unlock()
	}
}

// processesChanged reports whether the last view lacks a log line or a changed file. s.mu must be held.
func (s *Server) processesChanged() bool {
	if s.search != nil || s.finished || s.shown == nil {
		return false
	}
	for i, n := range s.shown.Nodes {
		if now := s.session.World.Node(i); n.Log != logOf(now) || n.Changed != changedFile(now) {
			return true
		}
	}
	return s.shown.Changed != s.changedSource()
}
