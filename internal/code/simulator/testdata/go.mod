module guest

go 1.26.0

require molly/sim v0.0.0

require github.com/antithesishq/antithesis-sdk-go v0.9.0

require golang.org/x/sys v0.50.0 // indirect

replace molly/sim => ../../../../sim
