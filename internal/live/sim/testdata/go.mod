module guest

go 1.25

require molly/sim v0.0.0

require github.com/antithesishq/antithesis-sdk-go v0.9.0

replace molly/sim => ../../../../sim
