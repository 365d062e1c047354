package main

const architecture = 1
