package live

import (
	"fmt"
	"strings"
	"testing"
)

func TestLinearServices(t *testing.T) {
	s := NewStores(1)
	for _, c := range [][3]string{
		{"lin-kv", `{"type":"read","key":1}`, `"code":20`},
		{"lin-kv", `{"type":"cas","key":1,"from":0,"to":1}`, `"code":20`},
		{"lin-kv", `{"type":"cas","key":1,"to":{"a":1,"b":2},"create_if_not_exists":true}`, "cas_ok"},
		{"lin-kv", `{"type":"cas","key":1,"from":0,"to":1,"create_if_not_exists":true}`, `"code":22`},
		{"lin-kv", `{"type":"cas","key":1,"from":{"b":2, "a":1},"to":null}`, "cas_ok"},
		{"lin-kv", `{"type":"read","key":1}`, `"value":null`},
		{"lin-kv", `{"type":"read","key":"1"}`, `"code":20`},
		{"lin-kv", `{"type":"read"}`, `"code":12`},
		{"lin-kv", `{"type":"ts"}`, `"code":10`},
		{"lin-tso", `{"type":"ts"}`, `"ts":0`},
		{"lin-tso", `{"type":"ts"}`, `"ts":1`},
	} {
		answer, stale := s.handle(c[0], "n0", []byte(c[1]))
		if got := encode(answer); stale || !strings.Contains(string(got), c[2]) {
			t.Errorf("%s: got %s, want %s", c[1], got, c[2])
		}
	}
}

func TestWeakServices(t *testing.T) {
	for _, service := range []string{"seq-kv", "lww-kv"} {
		s := NewStores(1)
		newest := 0
		read := func(caller string) (v int) {
			answer, stale := s.handle(service, caller, []byte(`{"type":"read","key":1}`))
			fmt.Sscan(string(encode(answer["value"])), &v)
			if stale != (v < newest) {
				t.Errorf("%s: version %d of %d has the label %v", service, v, newest, stale)
			}
			return v
		}
		stale, sequential, last := false, true, 0
		for i := 1; i <= 100; i++ {
			s.handle(service, "n0", fmt.Appendf(nil, `{"type":"write","key":1,"value":%d}`, i))
			newest = i
			v := read("n1")
			stale, sequential, last = stale || v < i, sequential && v >= last && read("n0") == i, v
		}
		for range 100 {
			last = read("n1")
		}
		if !stale || sequential != (service == "seq-kv") || last != 100 {
			t.Errorf("%s: stale %v, sequential %v, converged to %d", service, stale, sequential, last)
		}
	}
}

func TestCASWithoutAChangeIsNoFence(t *testing.T) {
	for seed := range uint64(20) {
		s := NewStores(seed)
		s.staleByType = true
		s.handle("seq-kv", "n1", []byte(`{"type":"write","key":1,"value":0}`))
		for i := range 5 {
			s.handle("seq-kv", "n0", fmt.Appendf(nil, `{"type":"write","key":1,"value":%d}`, i+1))
		}
		s.BeStale(true)
		s.handle("seq-kv", "n1", []byte(`{"type":"read","key":1}`))
		answer, stale := s.handle("seq-kv", "n1", []byte(`{"type":"cas","key":1,"from":0,"to":0}`))
		if !stale || answer["type"] != "cas_ok" {
			t.Errorf("seed %d: got %v", seed, answer)
		}
	}
}
