package main

const system = 0
