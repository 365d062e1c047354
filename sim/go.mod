module molly/sim

go 1.22
