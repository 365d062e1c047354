package molly

import (
	"context"
	"fmt"
	"regexp"

	"molly/internal/base/numeral"
	"molly/protocols"
	"molly/verify/expect"
)

// Tests loads the named files and directories, on disk or bundled. It keeps the .ded files with
// errors or with an expectation that matches the pattern, such as
//
//	// expect: eot=6 eff=3 crashes=1 → certified
//
// A nil pattern matches everything. It fails with a *NoTestsError, a file system error, or an
// *UnreadError if the context ends.
func (s Sources) Tests(ctx context.Context, pattern *regexp.Regexp, names ...string) ([]*expect.File, error) {
	files, err := expect.Find(protocols.Library(), names...)
	if err != nil {
		return nil, err
	}
	loader, err := s.loader(ctx)
	if err != nil {
		return nil, err
	}
	var list []*expect.File
	none := &NoTestsError{Files: len(files)}
	for _, name := range files {
		f, err := expect.Read(loader, name)
		if ended := context.Cause(ctx); ended != nil {
			return nil, &UnreadError{len(files), ended}
		}
		switch {
		case err != nil:
			return nil, err
		case f == nil:
			continue
		}
		none.Expecting++
		f.Define = s.Define
		list = append(list, f)
	}
	if pattern != nil {
		list = expect.Matching(list, pattern)
	}
	if len(list) == 0 {
		return nil, none
	}
	return list, nil
}

// Test checks the expectations of the files, up to jobs at a time, and returns all results. It
// passes each file's results to tell, in order, as soon as they are available. It fails only with
// the context's error, and then some expectations are unchecked.
func Test(ctx context.Context, files []*expect.File, jobs int, tell func(expect.Tested)) ([]expect.Tested, error) {
	return expect.Run(ctx, files, jobs, tell)
}

// NoTestsError reports that no file has a matching expectation.
type NoTestsError struct {
	Files     int // files read
	Expecting int // files with expectations
}

func (e *NoTestsError) Error() string {
	if e.Expecting > 0 {
		return fmt.Sprintf("the pattern matches no expectation (%s with expectations)", numeral.Count(e.Expecting, "file"))
	}
	return "no expectations found: add a comment such as\n" +
		"    // expect: eot=4 eff=2 crashes=0 → certified\n" +
		"to a .ded file (" + numeral.Count(e.Files, "file") + " read)"
}

// UnreadError reports that the context ended before all files were read.
type UnreadError struct {
	Files int // total number of files
	Err   error
}

func (e *UnreadError) Error() string {
	return fmt.Sprintf("stopped before reading all %d files: %v", e.Files, e.Err)
}

func (e *UnreadError) Unwrap() error { return e.Err }
