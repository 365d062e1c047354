// Package scene is a device-independent diagram: positioned paths and text, in points, with y
// increasing downwards. Diagrams produce scenes, and back ends (packages svg, tikz, pdf, png, dot)
// write them.
//
// Shapes are grouped into items, such as a message or a goal. An item carries metadata for viewers
// and tests, and may be a graph node or edge for back ends that write graphs.
//
// Text is measured with the Liberation fonts, which PDF and PNG also use, and which are
// metric-compatible with Helvetica, Times and Courier. A character that they lack is one em wide;
// without a fallback font it is drawn as a box with its code point. Marks such as crosses are
// strokes, because no font has them all.
//
// Viewer-dependent colours, rotated text and animation are not supported.
package scene
