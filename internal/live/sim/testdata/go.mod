module guest

go 1.25

require molly/sim v0.0.0

replace molly/sim => ../../../../sim
