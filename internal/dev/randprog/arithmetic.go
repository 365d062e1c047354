package randprog

import (
	"fmt"
	"regexp"
	"slices"
)

// smallDivisor matches a division by a variable or a difference. The divisors of [generator.large] do not match.
var smallDivisor = regexp.MustCompile(`[/%] ([A-Z]\w*|\(\w+ - \w+\))`)

// divisionGuards returns the premises that keep a rule from dividing by zero, which is an error like an overflow.
func divisionGuards(rule string) (guards []string) {
	for _, m := range smallDivisor.FindAllStringSubmatch(rule, -1) {
		if guard := m[1] + " != 0"; !slices.Contains(guards, guard) {
			guards = append(guards, guard)
		}
	}
	return guards
}

// computed returns an expression that is only compared, so it may be large.
func (g *generator) computed(bound []string) string {
	x, y := pick(g, bound...), pick(g, bound...)
	if !g.o.NoOverflow && g.chance(0.08) {
		return g.large(x, y)
	}
	return pick(g,
		x+" + 1", x+" - 1", x+" * 2",
		fmt.Sprintf("(%s - 3) / 2", x),
		fmt.Sprintf("(%s - %s) %% 2", x, y),
		fmt.Sprintf("%s + %s", x, y),
		fmt.Sprintf("(%s + 1) %% 3", x),
		fmt.Sprintf("2 / %s", x),
		fmt.Sprintf("3 %% (%s - %s)", x, y),
	)
}

// large returns an expression that may overflow or divide by zero.
func (g *generator) large(x, y string) string {
	n := pick(g, "4611686018427387904", "3074457345618258603", "-9223372036854775807")
	return pick(g,
		fmt.Sprintf("%s * %s", x, n),
		fmt.Sprintf("%s * %s + %s", x, n, y),
		fmt.Sprintf("%s + %s * %s / 2", y, n, x),
		fmt.Sprintf("2 / (%s * %s)", n, x),
	)
}

// bounded returns an expression that stays bounded under recursion, with the guard that it needs,
// if any.
func (g *generator) bounded(bound []string) (expression, literal string) {
	x, y := pick(g, bound...), pick(g, bound...)
	if !g.o.NoOverflow && g.chance(0.03) {
		return fmt.Sprintf("(%s) %% 3", g.large(x, y)), ""
	}
	switch g.r.IntN(10) {
	case 0:
		return x + " + 1", x + " < 3"
	case 1:
		return x + " - 1", x + " > 0"
	case 2:
		return fmt.Sprintf("2 * %s", x), fmt.Sprintf("%s * %s < 5", x, x)
	case 3:
		return fmt.Sprintf("(%s + %s) %% 4", x, y), ""
	case 4:
		return fmt.Sprintf("3 / %s", x), ""
	case 5:
		return fmt.Sprintf("%s %% (%s - 1)", x, y), ""
	case 6:
		return fmt.Sprintf("(%s - %s) / 2", x, y), fmt.Sprintf("%s >= 0", y)
	case 7:
		return fmt.Sprintf("(%s - %s) %% 3", x, y), ""
	case 8:
		return fmt.Sprintf("(%s - 3) / 2", x), ""
	default:
		return fmt.Sprintf("(%s + 1) %% %d", x, 2+g.r.IntN(3)), ""
	}
}

// arithmetic returns a comparison of numbers.
func (g *generator) arithmetic(s *scope, numbers []string) string {
	op := pick(g, "==", "!=", "!=", "<", "<=", ">", ">=")
	left, right := pick(g, numbers...), g.constant(number)
	if len(numbers) > 1 && g.chance(0.4) {
		right = pick(g, numbers...)
	}
	switch {
	case !g.o.NoOverflow && g.chance(0.12):
		left = g.large(left, pick(g, numbers...))
		if g.chance(0.5) {
			z := s.fresh(huge)
			return fmt.Sprintf("%s == %s, %s %s %s", z, left, z, op, right)
		}
	case g.chance(0.2):
		left = fmt.Sprintf("4 / %s", left)
	case g.chance(0.25):
		left = g.computed(numbers)
	}
	return fmt.Sprintf("%s %s %s", left, op, right)
}

// equality returns one or two equalities that bind new variables, in any order and orientation.
func (g *generator) equality(s *scope) string {
	numbers := s.of(number)
	if len(numbers) == 0 {
		k := pick(g, location, text)
		if bound := s.of(k); len(bound) > 0 && g.chance(0.7) {
			return fmt.Sprintf("%s == %s", s.fresh(k), pick(g, bound...))
		}
		c := g.constant(k)
		return fmt.Sprintf("%s == %s", s.fresh(k), c)
	}
	e, guard := g.bounded(numbers)
	z := s.fresh(number)
	l := fmt.Sprintf("%s == %s", z, e)
	if g.chance(0.5) {
		l = fmt.Sprintf("%s == %s", e, z)
	}
	if guard != "" {
		l += ", " + guard
	}
	if g.chance(0.3) {
		e2, guard2 := g.bounded([]string{z})
		z2 := s.fresh(number)
		l = fmt.Sprintf("%s == %s, %s", z2, e2, l)
		if guard2 != "" {
			l += ", " + guard2
		}
	}
	return l
}
