package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/base/atomicfile"
	"molly/internal/base/shell"
	"molly/internal/front/flagvalue"
	"molly/internal/output/junit"
	"molly/viz/format"
)

// writesAnnotation marks a flag that names an output. Its value is the name of the kind.
const writesAnnotation = "molly_writes"

// ReportDirectory is the kind of a flag that names a directory which is replaced as a whole.
// The command checks it with the [atomicfile.Layout] that it will write.
var ReportDirectory = &atomicfile.Kind{Name: "a report", Owns: atomicfile.New.Owns}

// Directory is the kind of a flag that names a directory to which the command adds files. The
// command creates it, and atomicfile.Write checks each file.
var Directory = &atomicfile.Kind{Name: "a directory", Owns: atomicfile.New.Owns}

var outputKinds = []*atomicfile.Kind{
	atomicfile.Trace, atomicfile.Certificate, atomicfile.JUnit, atomicfile.TestBaseline, atomicfile.PerfBaseline,
	atomicfile.CNF, atomicfile.LRAT, format.Figure, ReportDirectory, Directory,
}

// Writes declares that a flag names output files of a kind. [Tool.Execute] then refuses a file
// that cannot be written or must be kept before the command starts, and reports a stale one after it ends.
func Writes(flags *pflag.FlagSet, name string, kind *atomicfile.Kind) {
	if err := flags.SetAnnotation(name, writesAnnotation, []string{kind.Name}); err != nil || !slices.Contains(outputKinds, kind) {
		panic("invalid output flag --" + name)
	}
}

// OutputKind returns the kind that [Writes] declared for a flag, or nil.
func OutputKind(f *pflag.Flag) *atomicfile.Kind {
	for _, kind := range outputKinds {
		if slices.Contains(f.Annotations[writesAnnotation], kind.Name) {
			return kind
		}
	}
	return nil
}

// outputFile is a path that a flag names.
type outputFile struct {
	flag, path string
	kind       *atomicfile.Kind
	earlier    fs.FileInfo // the output of an earlier run, or nil
}

func (o outputFile) String() string { return o.flag + " " + shell.Quote(o.path) }

// namedFiles returns the outputs of a parsed command line, and the paths that it may read.
func namedFiles(c *cobra.Command) (outputs []outputFile, inputs []string) {
	inputs = slices.Clone(c.Flags().Args())
	c.Flags().Visit(func(f *pflag.Flag) {
		value := f.Value
		if renamed, ok := value.(flagvalue.Alias); ok {
			value = renamed.Flag.Value
		}
		paths := []string{value.String()}
		if list, ok := value.(pflag.SliceValue); ok {
			paths = list.GetSlice()
		}
		kind := OutputKind(f)
		if placeholder, _ := pflag.UnquoteUsage(f); kind == nil && strings.EqualFold(placeholder, "file") {
			inputs = append(inputs, paths...)
		}
		name := "--" + f.Name
		if f.Shorthand != "" {
			name = "-" + f.Shorthand
		}
		for _, path := range paths {
			if kind != nil && path != "" && path != "-" {
				outputs = append(outputs, outputFile{flag: name, path: path, kind: kind})
			}
		}
	})
	return outputs, inputs
}

// PrepareOutputs refuses the outputs of a parsed command that cannot be written or must not be
// replaced. It then retracts an earlier JUnit report, so that not even a killed process leaves a pass behind.
func (t *Tool) PrepareOutputs(c *cobra.Command) error {
	if c.Flags().Changed("campaign-id") {
		return nil // the command only prints a hash
	}
	outputs, inputs := namedFiles(c)
	for i, o := range outputs {
		if err := o.check(inputs, outputs[:i]); err != nil {
			return err
		}
		if err := o.writable(outputs); err != nil {
			return Usagef("%v: %v", o, err)
		}
	}
	for i, o := range outputs {
		if o.kind == atomicfile.JUnit {
			if err := retractJUnit(c, o.path, "the command did not finish"); err != nil {
				return Usagef("%s: %v", o.flag, err)
			}
		}
		outputs[i].earlier = earlierOutput(o)
	}
	t.outputs.Store(&outputs)
	return nil
}

func (o outputFile) isDirectory() bool { return o.kind == ReportDirectory || o.kind == Directory }

// writable returns an error if the output cannot be written together with all outputs of the command.
func (o outputFile) writable(all []outputFile) error {
	for _, other := range all {
		if other.kind == ReportDirectory && other.flag != o.flag && isWithin(o.path, other.path) {
			return fmt.Errorf("the directory of %s can hold only the report; choose another name", other.flag)
		}
	}
	switch o.kind {
	case ReportDirectory:
		return nil
	case Directory:
		return atomicfile.WritableDirectory(o.path)
	}
	parent := filepath.Dir(o.path)
	if slices.ContainsFunc(all, func(dir outputFile) bool { return dir.kind == Directory && isWithin(dir.path, parent) }) {
		if err := os.MkdirAll(parent, 0o777); err != nil { // the command may create it only after this file
			return err
		}
	}
	return atomicfile.Writable(o.path)
}

// isWithin reports whether a path is a directory's own or lies below it. It does not follow links.
func isWithin(path, dir string) bool {
	path, errPath := filepath.Abs(path)
	dir, errDir := filepath.Abs(dir)
	relative, err := filepath.Rel(dir, path)
	return cmp.Or(errPath, errDir, err) == nil && filepath.IsLocal(relative)
}

// check refuses a file that must be kept.
func (o outputFile) check(inputs []string, others []outputFile) error {
	if info, err := os.Stat(o.path); o.isDirectory() || (err == nil && !info.Mode().IsRegular()) {
		return nil
	}
	stored := atomicfile.Stored(o.path)
	isSame := func(path string) bool {
		other := atomicfile.Stored(path)
		return stored != nil && other != nil && os.SameFile(stored, other)
	}
	if slices.ContainsFunc(inputs, isSame) {
		return Usagef("%v: the file is an input of this command; choose another name", o)
	}
	for _, other := range others {
		if other.flag != o.flag && (isSame(other.path) || filepath.Clean(other.path) == filepath.Clean(o.path)) {
			return Usagef("%v: %s writes the same file", o, other.flag)
		}
	}
	err := o.kind.Check(o.path)
	if refused, ok := errors.AsType[*atomicfile.Refused](err); ok {
		return Usagef("%v: %s", o, refused.Why)
	}
	return err
}

// content returns the file that each write of the output replaces.
func (o outputFile) content() string {
	if o.kind == ReportDirectory {
		return filepath.Join(o.path, "index.html")
	}
	return o.path
}

func earlierOutput(o outputFile) fs.FileInfo {
	if info := atomicfile.Stored(o.content()); info != nil && info.Size() > 0 {
		return info
	}
	return nil
}

// guardOutputs makes a command and its subcommands call PrepareOutputs first.
func (t *Tool) guardOutputs(c *cobra.Command) {
	if run := c.RunE; run != nil {
		c.RunE = func(c *cobra.Command, args []string) error {
			if err := t.PrepareOutputs(c); err != nil {
				return err
			}
			return run(c, args)
		}
	}
	for _, sub := range c.Commands() {
		t.guardOutputs(sub)
	}
}

// staleOutputs returns the outputs that are still those of an earlier run.
func (t *Tool) staleOutputs() []outputFile {
	outputs := t.outputs.Load()
	if outputs == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(*outputs), func(o outputFile) bool { return !atomicfile.Unchanged(o.content(), o.earlier) })
}

// ReportStaleOutputs keeps the outputs that a command did not write from looking current.
func (t *Tool) ReportStaleOutputs(c *cobra.Command, args []string, end *Outcome) {
	stale := t.staleOutputs()
	if t.outputs.Load() == nil && end.Code != OK {
		stale = junitArguments(c, args)
	}
	for _, o := range stale {
		if o.kind == atomicfile.JUnit {
			why := cmp.Or(end.Text, fmt.Sprintf("the command exited with %d and wrote no report", end.Code))
			if retractJUnit(c, o.path, why) == nil {
				continue
			}
		} else if end.Code == Usage && o.kind == ReportDirectory {
			continue // the directory may have been refused as the user's own
		}
		t.WarnStale(o.String())
	}
}

// WarnStale warns that the command has left an earlier output in place.
func (t *Tool) WarnStale(output string) {
	t.Complain("warning: " + output + " was not updated and is from an earlier run")
}

// junitArguments finds the JUnit reports in a command line that may not parse.
func junitArguments(c *cobra.Command, args []string) (reports []outputFile) {
	for i, arg := range args {
		flag, path, attached := strings.Cut(arg, "=")
		if !attached && i+1 < len(args) {
			path = args[i+1]
		}
		name, isFlag := strings.CutPrefix(flag, "--")
		if f := c.Flags().Lookup(name); isFlag && f != nil && OutputKind(f) == atomicfile.JUnit {
			reports = append(reports, outputFile{flag: flag, path: path, kind: atomicfile.JUnit})
		}
	}
	return reports
}

// retractJUnit replaces an earlier report by one with an error. It leaves every other path alone.
func retractJUnit(c *cobra.Command, path, why string) error {
	if atomicfile.Stored(path) == nil || atomicfile.JUnit.Check(path) != nil {
		return nil
	}
	name := "molly " + c.Name()
	suite := junit.Suite{Name: name}
	suite.Add(junit.Case{Name: "finishes", Class: name, Error: &junit.Problem{Message: why, Type: "no result"}})
	report := junit.Suites{Name: name}
	report.Add(suite)
	return junit.WriteFile(path, report)
}
