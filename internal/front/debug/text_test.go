package debug

import "testing"

func TestUnescape(t *testing.T) {
	for text, want := range map[string]string{
		`"\u003cb\u003e \u041F\u0440"`:   `"<b> Пр"`,
		`"\ud83d\ude00"`:                 `"😀"`,
		`"\\u003c"`:                      `"\\u003c"`,
		`"\n\"\u0022\u0000\u202e\ud83d"`: `"\n\"\u0022\u0000\u202e\ud83d"`,
		`"cut off \u04`:                  `"cut off \u04`,
	} {
		if got := unescape(text); got != want {
			t.Errorf("unescape(%s) = %s, want %s", text, got, want)
		}
	}
}

func TestHeadlineNamesTheException(t *testing.T) {
	for text, want := range map[string]string{
		"exited": "exited",
		"exited\n  Traceback (most recent call last):\n    File \"n.py\", line 3\n  KeyError: 'x'": "exited … KeyError: 'x'",
		"exited\n  log\n  panic: boom\n  goroutine 1 [running]:\n  main.main()\n  \t/m.go:3":       "exited … panic: boom",
		"exited\n  one\n  two": "exited … two",
	} {
		if got := headline(text); got != want {
			t.Errorf("headline(%q) = %q, want %q", text, got, want)
		}
	}
}
