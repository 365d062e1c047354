package main

import (
	"io"
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
)

// Each "molly help TOPIC" in a help text, a message or the manual prints something.
func TestAdvisedTopicsExist(t *testing.T) {
	advice := regexp.MustCompile(`["(\x60]molly help ([a-z][\w.#-]*)[")\x60]`)
	root, topics := os.DirFS("../.."), map[string]string{}
	err := fs.WalkDir(root, ".", func(name string, _ fs.DirEntry, err error) error {
		isSource := path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go")
		if err != nil || !(isSource || path.Dir(name) == "cmd/molly/help" || (path.Dir(name) == "docs" && path.Ext(name) == ".md")) {
			return err
		}
		text, err := fs.ReadFile(root, name)
		for _, match := range advice.FindAllSubmatch(text, -1) {
			topics[string(match[1])] = name
		}
		return err
	})
	if err != nil || len(topics) < 10 {
		t.Fatalf("found the topics %v: %v", topics, err)
	}
	for topic, file := range topics {
		if run([]string{"help", topic}, strings.NewReader(""), io.Discard, io.Discard) != exitOK {
			t.Errorf("%s advises molly help %s, which fails", file, topic)
		}
	}
}
