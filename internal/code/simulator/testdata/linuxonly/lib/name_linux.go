package lib

const Name = "linux"
