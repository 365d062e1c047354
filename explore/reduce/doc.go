// Package reduce minimizes a failing execution while preserving its violation (DEMi, Scott et al.
// 2016).
//
// [Reduce] replays the execution and removes unnecessary parts in stages, checking each removal by
// re-execution:
//
//   - provenance (§5): events that did not happen before a step of the violation's nodes;
//   - externals (§3.1, App. A): external events, by delta debugging. Each test replays the rest of
//     the smallest execution so far on a best-effort basis (package schedule, §3.2.1);
//   - internals (§3.2.1): deliveries, timers, drops and duplicates; omitted items stay pending;
//   - contents (§3.2.1, §5.3): cluster members and command bodies.
//
// The stages repeat until the execution is 1-minimal. That is only a local minimum: two elections
// may need each other because two candidates' terms must be equal. So, unlike DEMi, Reduce also
// fuzzes short executions over the remaining external events and minimizes what it finds.
//
// The result depends only on the system, the execution and the options, not on the clock or the
// number of cores.
package reduce
