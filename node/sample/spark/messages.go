package spark

// Submit asks the master to run a driver, and to relaunch it whenever it fails.
type Submit struct{ Driver string }

// RunJob asks a driver to run a job with one task per data block. A task for the block "" has no
// data, and so no locality preference.
type RunJob struct{ Blocks []string }

// RegisterWorker announces a worker, with its drivers and executors. Life is its incarnation
// number.
type RegisterWorker struct {
	Life      int
	Drivers   []string
	Executors []Executor
}

// RegisteredWorker is the reply to RegisterWorker.
type RegisteredWorker struct{}

// MasterChanged asks a worker to register again after the master has restarted.
type MasterChanged struct{}

// Reconnect asks a worker that was declared dead to start a new incarnation.
type Reconnect struct{}

// Heartbeat shows that a worker is alive.
type Heartbeat struct{}

// LaunchDriver tells a worker to run a driver.
type LaunchDriver struct{ Driver string }

// RunDriver starts the process of a driver.
type RunDriver struct{}

// DriverExited notifies a worker that a driver's process has exited.
type DriverExited struct{}

// DriverFailed notifies the master that a driver's process has exited.
type DriverFailed struct{ Driver string }

// RegisterApplication registers one run of a driver with the master.
type RegisterApplication struct{ Run int }

// RegisteredApplication is the reply, with the application's ID.
type RegisteredApplication struct {
	Run int
	App string
}

// LaunchExecutor tells a worker to run an executor for an application.
type LaunchExecutor struct{ Executor Executor }

// KillExecutor ends an executor.
type KillExecutor struct{ ID int }

// RegisterExecutor announces a new executor to its driver.
type RegisterExecutor struct {
	ID  int
	App string
}

// ExecutorLost notifies a driver that an executor has stopped.
type ExecutorLost struct{ ID int }

// LaunchTask assigns a task to an executor.
type LaunchTask struct {
	Executor, Job, Task int
	Locality            Locality
}

// TaskFinished tells a driver that a task is done.
type TaskFinished struct{ Executor, Job, Task int }

// Executor runs the tasks of one application on one worker, one at a time.
type Executor struct {
	ID          int
	App, Driver string
}
