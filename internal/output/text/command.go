package text

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/setting"
	"molly/internal/base/shell"
	"molly/internal/spec/roles"
	"molly/verify"
)

// Command returns the command line for a subcommand such as run, explain or verify, with the
// subject's program and failure model and the given faults.
func (s Subject) Command(command string, faults failure.Scenario) string {
	words := slices.Concat([]string{"molly", command}, s.quotedFiles(), s.loaderFlags())
	if s.Spec.EOT > 0 {
		words = append(words, "--eot", strconv.Itoa(s.Spec.EOT), "--eff", strconv.Itoa(s.Spec.EFF))
	}
	words = append(words, "--crashes", strconv.Itoa(s.Spec.Crashes), "--nodes", Quote(failure.QuoteNodes(s.Nodes)))
	for _, w := range WiderFlags(roles.Abbreviate(s.Program, s.Spec), s.Own) {
		words = append(words, Quote(w))
	}
	for _, f := range faults {
		words = append(words, "--"+f.Kind.Flag(), Quote(f.Flag()))
	}
	for _, name := range s.Selected {
		words = append(words, "--invariant", Quote(name))
	}
	if s.Outcomes == verify.FailureFree {
		words = append(words, "--outcomes", "failure-free")
	}
	return strings.Join(words, " ")
}

// WiderFlags returns the unquoted flags for the fault kinds other than losses and crashes: those
// that are enabled, and those that must be disabled because the program's directive enables them.
// Both search and single-run commands accept them.
func WiderFlags(spec failure.Spec, own dedalus.Settings) (words []string) {
	given := dedalus.SettingsOf(spec, nil)
	if spec.Reliable {
		words = append(words, "--async=reliable")
	} else if spec.Async {
		words = append(words, "--async")
	} else if own.Async != nil {
		words = append(words, "--async=no")
	}
	for _, s := range setting.Wider {
		flag := "--" + s.Flag()
		value, enabled := setting.Get(given, s.Field)
		_, declared := setting.Get(own, s.Field)
		if s.Negated { // an asynchronous network has its own default for loss
			if spec.Reliable && !spec.NoLoss {
				words = append(words, flag+"=no")
			}
			if spec.Reliable || (spec.Async && spec.MaxFaults == 0) {
				continue
			}
			declared = declared || own.Reliable != nil
		}
		switch {
		case !enabled && !declared, s.Kind == setting.Network:
		case s.Any && value == failure.Unlimited:
			words = append(words, flag, "any")
		case s.Kind != setting.YesNo && enabled:
			words = append(words, flag, fmt.Sprint(value))
		case s.Kind != setting.YesNo:
			words = append(words, flag, unrestricted[s.Kind])
		case !enabled:
			words = append(words, flag+"=no")
		case s.Key == "twice": // some commands also have a fault with this name
			words = append(words, flag+"=yes")
		default:
			words = append(words, flag)
		}
	}
	return words
}

// unrestricted has the values that undo a setting of a directive.
var unrestricted = map[setting.Kind]string{setting.Number: "0", setting.Links: "*->*", setting.Nodes: "*"}

// SearchCommand returns the verify command line for the given options.
func (s Subject) SearchCommand(o verify.Options) string {
	text := s.Command("verify", nil)
	if o.Strategy != verify.Symbolic && o.Strategy != verify.Auto {
		text += " --strategy " + o.Strategy.String()
	}
	if o.IgnoreNegation {
		text += " --negation ignore"
	}
	if o.All {
		text += " --all"
	}
	return text
}

// acceptCommand returns the user's command line with some accepted doubts.
func (s Subject) acceptCommand(codes []string) string {
	words := []string{"molly"}
	for _, argument := range s.Arguments {
		words = append(words, Quote(argument))
	}
	end := slices.Index(words, "--") // only files can follow it
	if end < 0 {
		end = len(words)
	}
	return strings.Join(slices.Insert(words, end, "--"+dedalus.AcceptKey, strings.Join(codes, ",")), " ")
}

// CheckCommand returns the command line that checks a certificate.
func (s Subject) CheckCommand(file string) string {
	words := append([]string{"molly", "check-certificate", Quote(file)}, s.loaderFlags()...)
	return strings.Join(words, " ") + " " + strings.Join(s.quotedFiles(), " ")
}

// loaderFlags returns the flags -I, -D, --role, --accept-doubt and --without.
func (s Subject) loaderFlags() (words []string) {
	for _, dir := range s.Include {
		words = append(words, "-I", Quote(dir))
	}
	for _, d := range s.Define {
		flag, value := dedalus.DefinitionFlag(d)
		words = append(words, flag, Quote(value))
	}
	return words
}

// quotedFiles returns the files as shell words that do not look like flags.
func (s Subject) quotedFiles() []string {
	words := make([]string, len(s.Files))
	for i, f := range s.Files {
		if strings.HasPrefix(f, "-") && f != "-" {
			f = "./" + f
		}
		words[i] = Quote(f)
	}
	return words
}

// Quote quotes a word for a POSIX shell, if necessary.
func Quote(word string) string { return shell.Quote(word) }
