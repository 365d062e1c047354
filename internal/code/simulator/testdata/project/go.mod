module project

go 1.26

require (
	example.com/lib/v2 v2.0.0
	molly/sim v0.0.0
)

replace example.com/lib/v2 => ./lib

tool example.com/lib/v2/setup
