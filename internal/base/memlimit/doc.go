// Package memlimit limits the memory of the process, so that it ends with a message instead of
// being killed by the kernel.
//
// [Watch] polls the Go runtime's memory statistics 50 times a second and cancels a context when
// they exceed the limit, so the process can overshoot by what it allocates between two polls. Near
// the limit the garbage collector runs more often (debug.SetMemoryLimit), so only live memory
// counts. The context's cause reports the amount; callers add what they were computing.
//
// [Available] returns the machine's memory, or what the control group and ulimit allow.
package memlimit
