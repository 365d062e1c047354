module antithesis

go 1.26
