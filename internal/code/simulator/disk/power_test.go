package disk

import "testing"

func TestDescribeLoss(t *testing.T) {
	for want, lost := range map[string][]change{
		"lost 1 unsynced write to /f (2 bytes from offset 7)":     {storeAt(7, []byte("ab"))},
		"lost 2 unsynced changes to the size or allocation of /f": {{kind: reserve, length: 9}, {kind: truncate}},
	} {
		got := new(Disk).describeLoss("/f", lost, 0)
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
