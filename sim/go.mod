module molly/sim

// A later version would raise the go line, and so change the language, of a module that requires this one.
go 1.18
