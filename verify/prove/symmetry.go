package prove

import (
	"math/big"
	"regexp"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/proof/search/explicit"
	"molly/internal/proof/trusted/translate"
	"molly/verify/internal/renaming"
	"molly/verify/internal/symmetry"
)

// maxRotations limits the symmetries other than transpositions that are tried on each state.
const maxRotations = 24

// renamings returns symmetries that map the runs of the model to runs with the same results.
func (m *model) renamings() (list []symmetry.Permutation) {
	// The failure-free run takes the default of each choice, which depends on the names.
	if m.NeedsTwin() || m.withoutSymmetry {
		return nil
	}
	group := symmetry.Find(renaming.WithoutDefaults(m.Program), m.Nodes, m.Spec)
	if renaming.MovesRules(group, m.Program) {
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
	renamings := s.model.renamings()
	if renamings == nil {
		return nil
	}
	latches := map[string]int{}
	for _, v := range s.Variables {
		latches[s.model.renamed(v, nil)] = v.Latch
	}
	for _, p := range renamings {
		var images explicit.Permutation
		for _, v := range s.Variables {
			image, known := latches[s.model.renamed(v, p)]
			switch {
			case v.Latch == len(images) && known:
				images = append(images, image)
			case v.Latch == len(images):
				images = append(images, explicit.NoImage)
			case !known || images[v.Latch] != image:
				images[v.Latch] = explicit.NoImage
			}
		}
		list = append(list, images)
	}
	return list
}

// renamed returns a key for the image of a variable, or "" if the image is not known.
func (m *model) renamed(v translate.Variable, p symmetry.Permutation) string {
	of, recorded := m.Subjects[v.Name]
	if f := v.Tuple; f != nil {
		times := []datalog.Value{datalog.Int(int64(f.At)), datalog.Int(int64(f.Wait))}
		of = translate.Subject{Kind: m.Program.Relations[f.Relation].Name, Args: slices.Concat(f.Args, times)}
	} else if !recorded {
		// A missing subject must only disable the symmetry.
		for node, image := range p {
			if node != image && hasWord(v.Name, translate.Quote(node)) {
				return ""
			}
		}
		return v.Name
	}
	args := slices.Clone(of.Args)
	for i, arg := range args {
		if arg.Type() == datalog.Text {
			args[i] = datalog.String(p.Of(arg.Text()))
		}
	}
	return datalog.FormatTuple(of.Kind, args)
}

func hasWord(text, word string) bool {
	return strings.Contains(text, word) && regexp.MustCompile(`\W`+regexp.QuoteMeta(word)+`\W`).MatchString(text)
}
