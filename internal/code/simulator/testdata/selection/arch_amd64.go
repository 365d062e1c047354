package main

const architecture = 0
