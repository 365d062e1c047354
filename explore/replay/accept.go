package replay

import "molly/node/trace"

// Accept rewrites a trace file to expect the current behavior, and reports whether it did:
//
//   - A violated trace now expects the violation. If that differs from the recorded one, or none
//     was recorded, the current execution replaces the old.
//   - A trace whose violation is gone no longer expects it, but keeps its events to detect a
//     regression.
//   - A diverged trace without a violation is replaced by the current execution.
//
// A trace with a violation that can no longer be followed is left unchanged, and can be deleted.
func (r *Result) Accept() (bool, error) {
	t := *r.Trace
	switch {
	case r.Status == Violated:
		if !r.same() || r.Retries > 0 {
			t = *r.Now
		}
		t.Expect = trace.ExpectViolation
	case r.Status == Gone:
		t.Expect = ""
	case r.Status == Differs && r.Now != nil && len(r.Now.Records) > 0 && r.recorded() == nil:
		t = *r.Now
	default:
		return false, nil
	}
	if err := t.WriteFile(r.Name); err != nil {
		return false, err
	}
	r.Accepted = true
	return true, nil
}
