package debug

import (
	"context"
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

// watchLogs notifies the page of new log lines until the context ends. A log has its own pipe, so a
// line can arrive after the response of the step that wrote it.
func (s *Server) watchLogs(ctx context.Context) {
	ticker := time.NewTicker(250 * time.Millisecond)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		s.mu.Lock()
		if s.hasNewLogs() {
			s.notify()
		}
		s.mu.Unlock()
	}
}

// hasNewLogs reports whether the last view lacks a log line. s.mu must be held.
func (s *Server) hasNewLogs() bool {
	if s.search != nil || s.finished || s.shown == nil {
		return false
	}
	for i, n := range s.shown.Nodes {
		if n.Log != logOf(s.session.World.Node(i)) {
			return true
		}
	}
	return false
}
