// Package htmlview holds the script and the style that the HTML report and the playground share:
// filters for nodes and relations, the view in the URL, and the layout of terminal text.
package htmlview

import _ "embed"

// Script defines the global object viewer.
//
//go:embed htmlview.js
var Script string

// Style goes with Script.
//
//go:embed htmlview.css
var Style string
