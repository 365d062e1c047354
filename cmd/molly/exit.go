package main

import (
	"errors"

	"molly/eval"
	"molly/internal/front/cli"
	"molly/internal/output/text"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
	"molly/verify/prove"
)

const (
	exitOK             = cli.OK
	exitCounterexample = cli.Violation
	exitUsage          = cli.Usage
	exitInconclusive   = cli.Inconclusive
	exitInternal       = cli.Internal
	exitInterrupted    = cli.Interrupted
)

// ended returns an exit code without a message.
func ended(code int) error { return cli.Exit(code, "").OrNil() }

func usageError(format string, args ...any) error { return cli.Usagef(format, args...) }

func quote(word string) string { return text.Quote(word) }

// classify extends cli.Classify with the errors of the verifier.
func classify(err error) *cli.Outcome {
	if o, ok := errors.AsType[*cli.Outcome](err); ok {
		return o
	}
	switch {
	case isError[*verify.InternalError](err):
		return cli.Exit(exitInternal, err.Error()+"\n"+howToReport)
	case isError[*eval.LimitError](err):
		return cli.Exit(exitInconclusive, "the program grew too large: "+err.Error()+"\nRaise the limit with --max-facts")
	case isError[*certify.SizeError](err), isError[*prove.UnsupportedError](err):
		return cli.Exit(exitInconclusive, err.Error())
	}
	return cli.Classify(err)
}

// isError reports whether err is or wraps an error of type E.
func isError[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

const howToReport = `This is a bug in molly, not in your program. Do not rely on the output.
Please report it with the command line, the input files and the output of molly version.`
