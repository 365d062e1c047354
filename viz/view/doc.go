// Package view converts runs and explanations to the inputs of package viz, and draws them.
//
//	Trace       a run as a trace: its messages, the causes of losses, pre and post
//	Lineage     an explanation as a graph; Difference compares it with another run
//	Subject     both as scenes
//	Terminal    a run as compact text
//
// This package selects the content: which messages matter, what a lineage omits, and what a
// difference marks. viz/lamport and viz/lineage determine the appearance.
package view
