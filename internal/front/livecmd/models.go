package livecmd

import (
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"molly/internal/code/live/option"
)

// checkModels rejects consistency models that the workload would not check. In a cluster file,
// which may also serve other workloads, they only cause a warning.
func (f *flags) checkModels(set *pflag.FlagSet) error {
	const flag = "consistency-models"
	c := f.config
	if !set.Changed(flag) || strings.HasPrefix(c.Workload, "txn-") {
		return nil
	}
	for _, model := range c.Models() {
		// Both mean the same for operations on one key.
		if c.Workload == "lin-kv" && slices.Contains([]string{"linearizable", "strict-serializable"}, model) {
			continue
		}
		err := option.Errorf(flag, " %s: the workload %s does not check this model; remove the option, or use "+
			"txn-rw-register or txn-list-append", model, c.Workload)
		if f.optionLines[flag] == 0 {
			return err
		}
		f.warnings = append(f.warnings, f.locate(err).Error())
	}
	return nil
}
