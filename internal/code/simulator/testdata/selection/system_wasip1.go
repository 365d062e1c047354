package main

const system = 1
