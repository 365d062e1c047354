package repro

import "context"

var figures = []struct {
	name    string
	measure func(context.Context, Options) (*Figure, error)
}{{"figure11", Figure11}, {"figure12", Figure12}, {"figure13", Figure13}}

// Names returns the names that Measure accepts.
func Names() (names []string) {
	for _, f := range figures {
		names = append(names, f.name)
	}
	return append(names, "all")
}

// Measure measures the named figure, or all, and passes each to report when it is ready. After an
// error, the last figure reported is partial.
func Measure(ctx context.Context, name string, o Options, report func(*Figure)) ([]*Figure, error) {
	var list []*Figure
	for _, f := range figures {
		if name != "all" && name != f.name {
			continue
		}
		figure, err := f.measure(ctx, o)
		report(figure)
		if err != nil {
			return list, err
		}
		list = append(list, figure)
	}
	return list, nil
}
