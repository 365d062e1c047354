// Package process enforces the resource limits of a command. The first interrupt, a timeout or a
// memory limit ends the command's context, which long computations check. If one does not, a
// backstop ends the process anyway and prints the result that was already certain.
package process
