package lib

func System() string { return Name }
