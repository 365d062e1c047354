// Package plot draws measurements as line plots or rows of marks, optionally on logarithmic axes.
// Each series has its own line style and mark, so that a plot is readable without colour, and is
// labelled directly instead of in a legend.
package plot
