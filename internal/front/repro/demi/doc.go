// Package demi repeats the experiments of the DEMi paper (Scott et al., "Minimizing Faulty
// Executions of Distributed Systems", NSDI 2016) on samples with the same bugs, and tabulates the
// results beside the paper's. Counts are the same on every machine; CPU times are not.
package demi
