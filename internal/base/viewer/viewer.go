// Package viewer holds the script and the style that the HTML report and the playground share:
// filters for nodes and relations, the view in the URL, and the layout of terminal text.
package viewer

import _ "embed"

// Script defines the global object viewer.
//
//go:embed viewer.js
var Script string

// Style goes with Script.
//
//go:embed viewer.css
var Style string
