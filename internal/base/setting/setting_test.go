package setting

import "testing"

type (
	name   string
	values struct {
		Delay int
		Twice bool
		Lossy name
	}
	pointers struct {
		Delay *int
		Twice *bool
		Lossy *string
	}
)

func TestCopyTakesOnlyWhatIsSet(t *testing.T) {
	var p pointers
	Copy(&p, values{Delay: 2, Lossy: "a->b"})
	if p.Twice != nil || *p.Delay != 2 || *p.Lossy != "a->b" {
		t.Errorf("zero values must stay unset: %+v", p)
	}
	v := values{Delay: 5, Twice: true, Lossy: "x"}
	Copy(&v, pointers{Delay: new(0)})
	if v != (values{Twice: true, Lossy: "x"}) {
		t.Errorf("a pointer to zero must override, and nil must not: %+v", v)
	}
}
