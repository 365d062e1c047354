// Package sariflog builds SARIF 2.1.0 logs without importing the verifier. Package export/sarif
// re-exports it, so these types are public API.
package sariflog

import (
	"encoding/json"
	"io"
)

// Log is a SARIF file with one run.
type Log struct {
	Schema  string `json:"$schema"`
	Version string `json:"version"`
	Runs    []Run  `json:"runs"`
}

// Run holds the results of one invocation of the tool.
type Run struct {
	Tool        ToolInfo     `json:"tool"`
	Invocations []Invocation `json:"invocations"`
	// OriginalURIBaseIDs defines the bases of URIs that are not relative to the working directory.
	OriginalURIBaseIDs map[string]Base `json:"originalUriBaseIds,omitempty"`
	Results            []Result        `json:"results"` // present even if empty
	ColumnKind         string          `json:"columnKind"`
}

// Base describes a base URI.
type Base struct {
	Description Message `json:"description"`
}

// ToolInfo describes the tool.
type ToolInfo struct {
	Driver Driver `json:"driver"`
}

// Driver describes the tool and its rules.
type Driver struct {
	Name           string `json:"name"`
	Version        string `json:"version,omitempty"`
	InformationURI string `json:"informationUri,omitempty"`
	Rules          []Rule `json:"rules"`
}

// Rule describes a kind of finding.
type Rule struct {
	ID               string  `json:"id"` // the code
	ShortDescription Message `json:"shortDescription"`
	FullDescription  Message `json:"fullDescription"`
	Help             Message `json:"help"`
	HelpURI          string  `json:"helpUri,omitempty"`
	Configuration    Default `json:"defaultConfiguration"`
}

// Default is the default severity of a rule.
type Default struct {
	Level string `json:"level"`
}

// Invocation records whether the tool ran to completion.
type Invocation struct {
	Successful    bool           `json:"executionSuccessful"`
	ExitCode      int            `json:"exitCode"`
	Notifications []Notification `json:"toolExecutionNotifications,omitempty"`
}

// Notification is a message about the invocation rather than about a file.
type Notification struct {
	Level   string  `json:"level"`
	Message Message `json:"message"`
}

// Message is human-readable text. As SARIF requires, a literal brace is doubled.
type Message struct {
	Text     string `json:"text"`
	Markdown string `json:"markdown,omitempty"`
}

// Result is a finding.
type Result struct {
	RuleID       string            `json:"ruleId"`
	RuleIndex    int               `json:"ruleIndex"`
	Level        string            `json:"level"` // error or warning
	Message      Message           `json:"message"`
	Locations    []Location        `json:"locations,omitempty"`
	Related      []Location        `json:"relatedLocations,omitempty"`
	CodeFlows    []CodeFlow        `json:"codeFlows,omitempty"`
	Fixes        []Fix             `json:"fixes,omitempty"`
	Fingerprints map[string]string `json:"partialFingerprints"`
}

// Location is a source position with an optional message.
type Location struct {
	ID       int       `json:"id,omitempty"`
	Physical *Physical `json:"physicalLocation,omitempty"`
	Message  *Message  `json:"message,omitempty"`
}

// Physical is a region of a file.
type Physical struct {
	Artifact Artifact `json:"artifactLocation"`
	Region   *Region  `json:"region,omitempty"`
	Context  *Region  `json:"contextRegion,omitempty"` // the whole line
}

// Artifact is a file.
type Artifact struct {
	URI    string `json:"uri"`
	BaseID string `json:"uriBaseId,omitempty"`
}

// Region is a part of a line. Columns count characters from 1, and EndColumn is exclusive.
type Region struct {
	StartLine   int      `json:"startLine"`
	StartColumn int      `json:"startColumn,omitempty"`
	EndColumn   int      `json:"endColumn,omitempty"`
	Snippet     *Content `json:"snippet,omitempty"`
}

// Content is a part of a file.
type Content struct {
	Text string `json:"text"`
}

// CodeFlow is an execution.
type CodeFlow struct {
	Message     Message      `json:"message"`
	ThreadFlows []ThreadFlow `json:"threadFlows"`
}

// ThreadFlow lists the steps of an execution.
type ThreadFlow struct {
	Locations []FlowLocation `json:"locations"`
}

// FlowLocation is a step of an execution, located at the rule that causes it.
type FlowLocation struct {
	Location   Location `json:"location"`
	Kinds      []string `json:"kinds"`          // fault, message or violation
	Order      int      `json:"executionOrder"` // from 1
	Importance string   `json:"importance"`
}

// Fix is a suggested edit for a finding.
type Fix struct {
	Description Message  `json:"description"`
	Changes     []Change `json:"artifactChanges"`
}

// Change lists the replacements in one file.
type Change struct {
	Artifact     Artifact      `json:"artifactLocation"`
	Replacements []Replacement `json:"replacements"`
}

// Replacement replaces a region with text. Either may be empty.
type Replacement struct {
	Deleted  Region  `json:"deletedRegion"`
	Inserted Content `json:"insertedContent"`
}

// Write writes a log, indented.
func Write(w io.Writer, l Log) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(l)
}
