package prove

import (
	"math/big"
	"regexp"
	"slices"
	"strings"

	"molly/datalog"
	"molly/verify/internal/renaming"
	"molly/verify/prove/internal/explicit"
	"molly/verify/symmetry"
)

// subject identifies a variable by parts that a symmetry can rename. Only args has node names.
type subject struct {
	kind string
	args []datalog.Value
}

// about records the subject of a variable that is not a tuple, and returns its name.
func (m *model) about(name, kind string, args ...datalog.Value) string {
	m.subjects[name] = subject{"[" + kind + "]", args}
	return name
}

// maxRotations limits the symmetries other than transpositions that are tried on each state.
const maxRotations = 24

// renamings returns symmetries that map the runs of the model to runs with the same results.
func (m *model) renamings() (list []symmetry.Permutation) {
	// The failure-free run takes the default of each choice, which depends on the names.
	if m.needsTwin() || m.withoutSymmetry {
		return nil
	}
	group := symmetry.Find(renaming.WithoutDefaults(m.program), m.Nodes, m.Spec)
	if renaming.MovesRules(group, m.program) {
		return nil
	}
	generated := big.NewInt(1) // the order of the subgroup of the transpositions
	for _, set := range group.Interchangeable() {
		for i, a := range set {
			generated.Mul(generated, big.NewInt(int64(i+1)))
			for _, b := range set[i+1:] {
				list = append(list, symmetry.Permutation{a: b, b: a})
			}
		}
	}
	if generated.Cmp(group.Order()) < 0 {
		list = append(list, renaming.List(group, m.Nodes, maxRotations)...)
	}
	return list
}

// symmetries returns the effect of each renaming on the latches.
func (s *system) symmetries() (list []explicit.Permutation) {
	renamings := s.renamings()
	if renamings == nil {
		return nil
	}
	latches := map[string]int{}
	for _, v := range s.variables {
		latches[s.renamed(v, nil)] = v.latch
	}
	for _, p := range renamings {
		var images explicit.Permutation
		for _, v := range s.variables {
			image, known := latches[s.renamed(v, p)]
			switch {
			case v.latch == len(images) && known:
				images = append(images, image)
			case v.latch == len(images):
				images = append(images, explicit.NoImage)
			case !known || images[v.latch] != image:
				images[v.latch] = explicit.NoImage
			}
		}
		list = append(list, images)
	}
	return list
}

// renamed returns a key for the image of a variable, or "" if the image is not known.
func (m *model) renamed(v variable, p symmetry.Permutation) string {
	of, recorded := m.subjects[v.name]
	if f := v.tuple; f != nil {
		times := []datalog.Value{datalog.Int(int64(f.At)), datalog.Int(int64(f.Wait))}
		of = subject{m.program.Relations[f.Relation].Name, slices.Concat(f.Args, times)}
	} else if !recorded {
		// A missing subject must only disable the symmetry.
		for node, image := range p {
			if node != image && hasWord(v.name, quote(node)) {
				return ""
			}
		}
		return v.name
	}
	args := slices.Clone(of.args)
	for i, arg := range args {
		if arg.Type() == datalog.Text {
			args[i] = datalog.String(p.Of(arg.Text()))
		}
	}
	return datalog.FormatTuple(of.kind, args)
}

func hasWord(text, word string) bool {
	return strings.Contains(text, word) && regexp.MustCompile(`\W`+regexp.QuoteMeta(word)+`\W`).MatchString(text)
}
