// Package explore runs all executions of a system of nodes within bounds: every order of deliveries,
// timers and external events.
//
// [Explore] caches states. It interns the states of single nodes, memoizes their transitions, and
// searches the combinations breadth-first.
//
// The other searches keep no states and use partial-order reduction. Two steps are dependent if the
// same node takes them, if one enables or disables the other, or if both affect the same link.
// Executions that differ only in the order of independent steps form a class (a Mazurkiewicz trace).
//
//   - [Classes] runs one complete execution per class, by source-DPOR.
//   - [States] also runs the classes of all prefixes, by sleep sets (Godefroid 1996, chapter 5), so
//     it sees every reachable state.
//   - [Fewest] finds a shortest violation, by iterative deepening of States or with the cache.
package explore
