package scene

// Theme holds the colours of all figures, by role.
type Theme struct {
	Ink   Colour // relevant lines and text
	Soft  Colour // secondary text
	Rule  Colour // irrelevant messages, and the lifelines of a step chart
	Hair  Colour // grid lines
	Chain Colour // the messages and edges that lead to a conclusion
	Bad   Colour // faults, violations and removed tuples
	Late  Colour // delayed and duplicated messages
	Good  Colour // a goal that holds

	Band    Colour // the background of a round
	Shade   Colour // the background of a partition
	Start   Colour // the fill of an initial state or a heading
	Fact    Colour // the fill of a base fact
	Sent    Colour // the fill of a message
	State   Colour // the fill of a state change
	Danger  Colour // the fill of a removed or violating tuple
	Success Colour // the fill of a goal that holds
	Note    Colour // the fill of an author's note
	Mark    Colour // the fill of an emphasized step
	// Remark and RemarkFrame are the fill and the frame of a blocked step. Remark also fills the root of a graph.
	Remark, RemarkFrame Colour

	Series []Colour // the lines of a plot, which also differ in brightness
	Values []Colour // the fills of the values in a state table
}

// Theme returns the colours of a style.
func (s Style) Theme() Theme {
	if s.Mono {
		return Theme{
			Ink: Black, Soft: RGB(0x444444), Rule: RGB(0x9a9a9a), Hair: RGB(0xdddddd),
			Chain: Black, Bad: Black, Late: Black, Good: Black,
			Band: RGB(0xf4f4f4), Shade: RGB(0xececec), Start: RGB(0xebebeb), Fact: RGB(0xe2e2e2), Sent: White,
			State: RGB(0xe0e0e0), Danger: White, Success: White, Note: RGB(0xf4f4f4), Mark: RGB(0xc4c4c4),
			Remark: White, RemarkFrame: Black,
			Series: colours(0x000000, 0x555555, 0x888888),
			Values: colours(0xe8e8e8, 0xcccccc),
		}
	}
	return Theme{
		Ink: RGB(0x1d2733), Soft: RGB(0x5b6775), Rule: RGB(0x9ba5b0), Hair: RGB(0xe1e5ea),
		Chain: RGB(0x16559b), Bad: RGB(0xc4161c), Late: RGB(0xb45f06), Good: RGB(0x14692e),
		Band: RGB(0xf6f7f9), Shade: RGB(0xfdf0ee), Start: RGB(0xebebeb), Fact: RGB(0xe3edd9), Sent: RGB(0xdfebf8),
		State: RGB(0xdfebf8), Danger: RGB(0xfbe3e2), Success: RGB(0xe3f3e4), Note: RGB(0xfff6cc), Mark: RGB(0xffe066),
		Remark: RGB(0xfff3bf), RemarkFrame: RGB(0x8a6d00),
		Series: colours(0x16559b, 0xc4541c, 0x2c7d4f, 0x7b4397, 0x777777),
		Values: colours(0xcfe3f5, 0xfde2b8, 0xd5ecc9, 0xe6d5f0, 0xf6d0d8, 0xbfeee6, 0xf7f3a8, 0xdcdcdc),
	}
}

func colours(numbers ...uint32) (list []Colour) {
	for _, hex := range numbers {
		list = append(list, RGB(hex))
	}
	return list
}

// Roles returns the name of each role's colour. If two roles share a colour, it has one of their names.
func (t Theme) Roles() map[Colour]string {
	return map[Colour]string{
		t.Ink: "ink", t.Soft: "soft", t.Rule: "rule", t.Hair: "hair", t.Chain: "chain", t.Bad: "bad", t.Late: "late",
		t.Good: "good", t.Band: "band", t.Shade: "shade", t.Start: "start", t.Fact: "fact", t.State: "state",
		t.Danger: "danger", t.Success: "success", t.Note: "note", t.Mark: "mark", t.Remark: "remark",
		t.RemarkFrame: "remark-frame",
	}
}
