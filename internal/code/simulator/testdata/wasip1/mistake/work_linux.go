package main

func work() { misspelled() }
