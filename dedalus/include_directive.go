package dedalus

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
	"molly/failure"
)

// The directive of an included file does not apply, because the including file may serve another purpose. But a
// program that extends a spec must not pass merely because it has lost the faults of that spec.

const codeIncludedFaults = "included-faults"

// includer is a file whose include clause is being read.
type includer struct {
	clause   ast.Span
	settings Settings // of its directive
}

// includedDirective is the directive of an included file.
type includedDirective struct {
	settings Settings
	through  []includer // from a root file on
}

// readDirectives returns the settings of a file's directives. Those of a root file become the program's.
func (ld *loading) readDirectives(s *source, comments []syntax.Token) Settings {
	if s.Named {
		ld.gather.read(ld.Reporter, comments)
		return ld.gather.settings
	}
	var own directives
	own.read(ld.Reporter, comments)
	if own.settings.Pos.IsValid() {
		ld.included = append(ld.included, includedDirective{own.settings, slices.Clone(ld.includers)})
	}
	return own.settings
}

// WithGiven returns the program for a problem in which some settings override the directive. Their keys count
// as stated, so they need no warning that a default applies.
func (p *Program) WithGiven(given Settings) *Program {
	q := *p
	q.given = given
	return &q
}

// Stated returns the settings of the directive and, for the network, the given ones. Even a default is then a statement.
func (p *Program) Stated() Settings {
	s := p.settings
	s.Delay, s.Twice = cmp.Or(p.given.Delay, s.Delay), cmp.Or(p.given.Twice, s.Twice)
	s.Async, s.Reliable = cmp.Or(p.given.Async, s.Async), cmp.Or(p.given.Reliable, s.Reliable)
	return s
}

// StatesTiming reports whether the directive or a given setting says how late messages can be.
func (p *Program) StatesTiming() bool {
	s := p.Stated()
	return s.Delay != nil || s.Async != nil || s.Reliable != nil
}

// droppedFaults warns about the faults that an included directive enables and a setting lacks. Any value for the
// key, given or in the directive of an including file, is deliberate.
func (p *Program) droppedFaults(s Setting) (list Diagnostics) {
	for _, d := range p.included {
		stated := func(k settingKey) bool {
			return k.value(&p.given) != "" || k.value(&p.settings) != "" ||
				slices.ContainsFunc(d.through, func(i includer) bool { return k.value(&i.settings) != "" })
		}
		var dropped, disabled []string
		crashes := s.Spec.Crashes > 0
		for _, k := range settingKeys {
			value := k.value(&d.settings)
			if value == "" || value == "0" || value == "no" || stated(k) || !lacks(s.Spec, k.Key, crashes) {
				continue
			}
			crashes = crashes || k.Key == "crashes"
			off := "0"
			if value == "yes" || value == reliable {
				off = "no"
			}
			dropped, disabled = append(dropped, k.Key+"="+value), append(disabled, k.Key+"="+off)
		}
		if dropped == nil {
			continue
		}
		at, faults := d.through[0].clause, strings.Join(dropped, " ")
		w := p.warning(at.Pos, "", codeIncludedFaults,
			fmt.Sprintf("the directive at %s has %s, but an included directive does not apply", d.settings.Pos.Short(), faults),
			fmt.Sprintf("to check these faults, add `// molly: %s` to this file; to leave them out, add `// molly: %s`",
				faults, strings.Join(disabled, " ")))
		w.Width = at.Width
		list = append(list, w)
	}
	return list
}

// lacks reports whether a key enables faults that a failure model does not have. Restarts matter only with crashes.
func lacks(spec failure.Spec, key string, crashes bool) bool {
	switch key {
	case "crashes":
		return spec.Crashes == 0
	case "restarts":
		return spec.Restarts == 0 && crashes
	case "loss":
		return spec.NoLoss
	case "delay":
		return spec.Delay == 0 && !spec.Async
	case "twice":
		return !spec.Twice && (!spec.Async || spec.Reliable)
	case "pauses":
		return spec.Pauses == 0
	case "skew":
		return spec.Skew == 0
	case "async":
		return !spec.Async
	}
	return false
}
