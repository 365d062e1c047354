package spark

import (
	"fmt"
	"slices"

	"molly/node/actor"
)

// Master assigns drivers and executors to workers. Its Store survives crashes.
type Master struct {
	Store  Store `molly:"stable"`
	Second int   `molly:"stable"` // the machine's clock
	Number int   `molly:"stable"` // the last executor or application number

	Recovering bool // it is waiting for the workers to register again
	Workers    []*Host
	Drivers    []*Process
	Apps       []*Application

	bugs Bugs
}

// Host is the master's record of a worker.
type Host struct {
	Name  string
	Life  int  // the worker's incarnation; 0 if it has not registered since the master restarted
	Heard bool // it sent a heartbeat since the last check
}

// Process is the master's record of a driver.
type Process struct {
	Name string
	On   *Place
}

// Place is the location of a driver. Worker is "" if it is not running.
type Place struct{ Worker string }

// Application is the master's record of one run of a driver.
type Application struct {
	ID        string
	Driver    string
	Run       int // of the driver
	Executors []Placed
}

// Placed is an executor on a worker.
type Placed struct {
	ID     int
	Worker string
}

// Start sets the timers of the clock and the failure detector.
func (m *Master) Start(c *actor.Context) {
	c.Set("second")
	c.Set("check")
}

// Timer advances the clock, checks for dead workers, or ends recovery.
func (m *Master) Timer(c *actor.Context, name string) {
	switch name {
	case "second":
		m.Second++
		c.Set("second")
	case "check":
		m.check(c)
		c.Set("check")
	case "recovered":
		m.recovered(c)
	}
}

// Message implements actor.Actor.
func (m *Master) Message(c *actor.Context, from string, message any) {
	switch r := message.(type) {
	case RegisterWorker:
		m.registerWorker(c, from, r)
	case Heartbeat:
		if w := m.worker(from); w != nil {
			w.Heard = true
		} else {
			c.Send(from, Reconnect{})
		}
	case DriverFailed:
		if d := m.driver(r.Driver); d != nil {
			m.relaunch(c, d)
			m.schedule(c)
		}
	case RegisterApplication:
		m.registerApplication(c, from, r.Run)
	}
}

// Command handles Submit.
func (m *Master) Command(c *actor.Context, command any) {
	name := command.(Submit).Driver
	switch {
	case !slices.Contains(drivers, name):
		c.Note("unknown driver %s", name)
	case m.driver(name) != nil:
		c.Note("%s was already submitted", name)
	default:
		m.Store.Drivers = append(m.Store.Drivers, name)
		m.Drivers = append(m.Drivers, &Process{name, &Place{}})
		m.schedule(c)
	}
}

// first returns the first element that matches, or nil.
func first[T any](list []*T, match func(*T) bool) *T {
	if i := slices.IndexFunc(list, match); i >= 0 {
		return list[i]
	}
	return nil
}

func (m *Master) worker(name string) *Host {
	return first(m.Workers, func(w *Host) bool { return w.Name == name })
}

func (m *Master) driver(name string) *Process {
	return first(m.Drivers, func(d *Process) bool { return d.Name == name })
}

func (m *Master) application(driver string) *Application {
	return first(m.Apps, func(a *Application) bool { return a.Driver == driver })
}

// registerWorker registers a worker and adopts its drivers and executors.
func (m *Master) registerWorker(c *actor.Context, from string, r RegisterWorker) {
	w := m.worker(from)
	switch {
	case w != nil && r.Life < w.Life: // from an earlier incarnation
		return
	case w != nil && r.Life == w.Life:
		c.Send(from, RegisteredWorker{})
		return
	case w != nil && w.Life > 0:
		m.lose(c, from)
		w = nil
	case w == nil && len(r.Drivers)+len(r.Executors) > 0:
		c.Send(from, Reconnect{})
		return
	}
	if w == nil {
		w = &Host{Name: from}
		m.Workers = append(m.Workers, w)
		m.Store.Workers = append(m.Store.Workers, from)
	}
	w.Life, w.Heard = r.Life, true
	c.Send(from, RegisteredWorker{})
	m.adopt(c, from, r)
	if m.Recovering && !slices.ContainsFunc(m.Workers, func(w *Host) bool { return w.Life == 0 }) {
		m.recovered(c)
	}
	m.schedule(c)
}

// check removes the workers that sent no heartbeat since the last check.
func (m *Master) check(c *actor.Context) {
	for _, w := range slices.Clone(m.Workers) {
		if !w.Heard {
			m.lose(c, w.Name)
		}
		w.Heard = false
	}
	m.schedule(c)
}

// lose removes a worker and its executors, and relaunches its drivers.
func (m *Master) lose(c *actor.Context, worker string) {
	m.Workers = slices.DeleteFunc(m.Workers, func(w *Host) bool { return w.Name == worker })
	m.Store.Workers = slices.DeleteFunc(m.Store.Workers, func(name string) bool { return name == worker })
	for _, a := range m.Apps {
		a.Executors = slices.DeleteFunc(a.Executors, func(e Placed) bool {
			if e.Worker == worker {
				c.Send(a.Driver, ExecutorLost{e.ID})
			}
			return e.Worker == worker
		})
	}
	for _, d := range m.Drivers {
		if d.On.Worker == worker {
			m.relaunch(c, d)
		}
	}
}

// relaunch ends a driver's application and marks the driver for scheduling.
func (m *Master) relaunch(c *actor.Context, d *Process) {
	d.On = &Place{}
	m.finish(c, d.Name)
}

// finish ends the application of a driver.
func (m *Master) finish(c *actor.Context, driver string) {
	m.Store.Apps = slices.DeleteFunc(m.Store.Apps, func(f AppFile) bool { return f.Driver == driver })
	m.Apps = slices.DeleteFunc(m.Apps, func(a *Application) bool {
		if a.Driver != driver {
			return false
		}
		for _, e := range a.Executors {
			c.Send(e.Worker, KillExecutor{e.ID})
		}
		return true
	})
}

// registerApplication registers one run of a driver. The driver repeats the request if the reply is
// delayed.
func (m *Master) registerApplication(c *actor.Context, driver string, run int) {
	a := m.application(driver)
	if a != nil && run < a.Run {
		return
	}
	if a != nil && run > a.Run {
		m.finish(c, driver)
		a = nil
	}
	if a == nil || m.bugs.StoreAgain {
		id := m.name(driver)
		m.Store.add(AppFile{id, driver, run})
		if a == nil {
			a = &Application{ID: id, Driver: driver, Run: run}
			m.Apps = append(m.Apps, a)
		}
	}
	c.Send(driver, RegisteredApplication{run, a.ID})
	m.schedule(c)
}

// name returns the ID for a new application.
func (m *Master) name(driver string) string {
	if m.bugs.StoreAgain {
		return fmt.Sprintf("%s-%d", driver, m.Second)
	}
	m.Number++
	return fmt.Sprintf("%s-%d-%d", driver, m.Second, m.Number)
}

// schedule assigns waiting drivers to the least loaded workers, and gives each application an
// executor on each worker.
func (m *Master) schedule(c *actor.Context) {
	if m.Recovering {
		return
	}
	for _, d := range m.Drivers {
		if d.On.Worker == "" && len(m.Workers) > 0 {
			d.On.Worker = m.leastLoaded()
			c.Send(d.On.Worker, LaunchDriver{d.Name})
		}
	}
	for _, a := range m.Apps {
		for _, w := range m.Workers {
			if !slices.ContainsFunc(a.Executors, func(e Placed) bool { return e.Worker == w.Name }) {
				m.Number++
				a.Executors = append(a.Executors, Placed{m.Number, w.Name})
				c.Send(w.Name, LaunchExecutor{Executor{m.Number, a.ID, a.Driver}})
			}
		}
	}
}

// leastLoaded returns the first worker with the fewest drivers.
func (m *Master) leastLoaded() string {
	load := map[string]int{}
	for _, d := range m.Drivers {
		load[d.On.Worker]++
	}
	return slices.MinFunc(m.Workers, func(a, b *Host) int { return load[a.Name] - load[b.Name] }).Name
}
