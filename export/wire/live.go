package wire

import "molly/internal/front/render/nodejson"

// The documents of molly live.
type (
	Live             = nodejson.Live
	LiveSearch       = nodejson.LiveSearch
	LiveFailure      = nodejson.LiveFailure
	LiveRate         = nodejson.LiveRate
	LiveQuantiles    = nodejson.LiveQuantiles
	LiveInconclusive = nodejson.LiveInconclusive
)
