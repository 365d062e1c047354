module buffer

go 1.26
