package decide

import (
	"math"

	"molly/internal/base/meter"
)

// forecast is the work that is left for a search whose steps grow. An unfinished step is wasted.
type forecast struct {
	likely meter.Work // if the shares stay as they are
	most   meter.Work // beyond this, another search would make better use of the work
}

// pace predicts the work of the next depth from that of the last two.
type pace struct {
	previous, latest depthCost
}

type depthCost struct {
	horizon int
	work    meter.Work
}

func (p *pace) record(horizon int, work meter.Work) {
	p.previous = p.latest
	p.latest = depthCost{horizon, work}
}

// next returns the next horizon, up to the wanted one. It reports false if even one more round is too much.
func (p *pace) next(wanted int, f forecast) (horizon int, fits bool) {
	horizon = max(p.furthest(wanted, f.likely), p.latest.horizon+1)
	return horizon, p.furthest(horizon, f.most) == horizon
}

// furthest returns the largest horizon up to the wanted one that is likely to take at most some work, or
// the latest horizon if there is none. It assumes that each round multiplies the work by the same factor.
func (p *pace) furthest(wanted int, available meter.Work) int {
	if p.previous.work == 0 || p.latest.horizon <= p.previous.horizon {
		return wanted
	}
	growth := max(float64(p.latest.work)/float64(p.previous.work), 1)
	factor := math.Pow(growth, 1/float64(p.latest.horizon-p.previous.horizon))
	horizon := p.latest.horizon
	for work := float64(p.latest.work) * factor; horizon < wanted && work <= float64(available); work *= factor {
		horizon++
	}
	return horizon
}
