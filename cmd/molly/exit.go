package main

import (
	"errors"

	"molly/eval"
	"molly/export/text"
	"molly/internal/front/cli"
	"molly/sweep"
	"molly/verify"
	"molly/verify/certify"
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
	var o *cli.Outcome
	var internal *verify.InternalError
	var limit *eval.LimitError
	var size *certify.SizeError
	var unsupported *prove.UnsupportedError
	var journal *sweep.WriteError
	switch {
	case errors.As(err, &o):
		return o
	case errors.As(err, &internal):
		return cli.Exit(exitInternal, err.Error()+"\n"+howToReport)
	case errors.As(err, &journal):
		return cli.Exit(exitInternal, err.Error())
	case errors.As(err, &limit):
		return cli.Exit(exitInconclusive, "the program grew too large: "+err.Error()+"\nRaise the limit with --max-facts")
	case errors.As(err, &size), errors.As(err, &unsupported):
		return cli.Exit(exitInconclusive, err.Error())
	}
	return cli.Classify(err)
}

const howToReport = `This is a bug in molly, not in your program. Do not rely on the output.
Please report it with the command line, the input files and the output of molly version.`
