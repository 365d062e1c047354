// Package wording writes the steps of a [story.Story]: [Prose] in sentences for a cause, and
// [Labeler] in labels for figures. It does not change the story.
package wording
