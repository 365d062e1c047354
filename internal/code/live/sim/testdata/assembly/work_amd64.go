package main

func work()
