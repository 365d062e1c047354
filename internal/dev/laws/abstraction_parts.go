package laws

import (
	"slices"

	"molly/internal/proof/trusted/sentset"
)

// AbstractionOfParts is [Abstraction] for programs whose headers have columns that their parts do not share. If
// such a header identifies its parts, the image has no error of parts either.
func AbstractionOfParts() Law { return abstractionOfParts(abstractionBug{}) }

func abstractionOfParts(bug abstractionBug) Law {
	l := abstraction(bug).Requiring("parts")
	l.additions = []func(*generator){addVersions, addVersions, addAmbiguousPart}
	l.sample, l.sampleDecides = 30, 15
	l.evidence = slices.Concat(precisionNames, []string{
		"abort by parts", "several versions", "loose parts", "ignored parts", "single moves", "joint moves", "arbitrary universe",
		"given omit", "given late", "given twice", "given lose", "given arrive", "given outage", "given pause",
	})
	return l
}

// versionedPart is the name of a part that only the version in its header identifies.
const versionedPart = "edition"

// addVersions adds a set that grows, and that a node sends with its size in every round.
func addVersions(g *generator) {
	g.add("stable persistent shelf")
	g.add(`shelf("a", 7)@1`)
	g.add(`shelf("a", 8)@%s`, g.of("2", "3"))
	g.add("shelf(N, V)@next :- %s", g.protocolRelation().atom("N", "V"))
	receiver := g.of(`"b"`, `"b"`, "N")
	g.add("catalog(%s, K)@async :- shelf(N, _), K == count<V : shelf(N, V)>", receiver)
	g.add("%s(%s, V)@async :- shelf(N, V)", versionedPart, receiver)
	g.add("part %s(N, _) of catalog(N, _)", versionedPart)
	if g.oneIn(2) {
		g.add("queue catalog")
	}
}

// addAmbiguousPart adds a part that can have any of the errors.
func addAmbiguousPart(g *generator) {
	header, part := g.protocolRelation().atom("N", "V"), g.protocolRelation().atom("N", "V")
	g.add(`cover("b", %s)@async :- %s`, g.of("0", "0", "V"), header)
	g.add(`%s("b", V)@async :- %s`, ambiguousPart, g.of(header, part, header+", "+part))
	g.add("part %s(N, _) of cover(N, _)", ambiguousPart)
	if g.oneIn(2) {
		g.add("queue cover")
	}
}

// recordParts notes whether the universe has one part for several headers.
func (x *imageSearch) recordParts() {
	m := x.model
	id, found := m.Program.Lookup(versionedPart)
	if found && m.Program.PartOf(id) != nil && !m.TiesParts() {
		x.trial.checked("loose parts")
	}
	seen := map[string]bool{}
	for _, t := range m.Universe {
		if found && t.Kind == sentset.Sent && t.Relation == id {
			key := sentset.Tuple{Args: append(m.Payload(t), m.Sender(t))}.Key()
			if seen[key] {
				x.trial.checked("several versions")
			}
			seen[key] = true
		}
	}
}
