package spark

// Bugs selects bugs to inject. The numbers are the Spark issues on which DEMi was evaluated (Scott
// et al. 2016).
type Bugs struct {
	// Inversion considers tasks without a locality preference at every locality level, so one is
	// launched ahead of a node-local task (SPARK-2294).
	Inversion bool
	// NoPlace leaves the location of a driver nil when the master reads it from the store. The
	// master panics on using it, and again after each restart (SPARK-3150).
	NoPlace bool
	// StoreAgain stores an application again if its registration is repeated. The file name has a
	// timestamp in whole seconds, so the file may already exist (SPARK-9256).
	StoreAgain bool
}

// Bug describes a field of Bugs.
type Bug struct {
	Name, About string
	On          func(*Bugs) *bool
}

// Names lists the bugs with their command-line names and descriptions.
var Names = []Bug{
	{"2294", "a task with no locality preference is launched before a node-local task", func(b *Bugs) *bool { return &b.Inversion }},
	{"3150", "a recovering master fails on a driver that has no worker", func(b *Bugs) *bool { return &b.NoPlace }},
	{"9256", "a registration repeated within one second is stored twice", func(b *Bugs) *bool { return &b.StoreAgain }},
}
