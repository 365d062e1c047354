---- MODULE Commit ----
\* The actions of two_phase.ded. A message stays in the network forever.
CONSTANT Managers
VARIABLES state, prepared, decided, network

Init ==
  /\ state = [r \in Managers |-> "working"]
  /\ prepared = {}
  /\ decided = "none"
  /\ network = {}

Prepares(r) ==
  /\ state[r] = "working"
  /\ state' = [state EXCEPT ![r] = "prepared"]
  /\ network' = network \cup {[kind |-> "prepared", from |-> r]}
  /\ UNCHANGED <<prepared, decided>>

GivesUp(r) ==
  /\ state[r] = "working"
  /\ state' = [state EXCEPT ![r] = "aborted"]
  /\ UNCHANGED <<prepared, decided, network>>

Records(r) ==
  /\ decided = "none"
  /\ [kind |-> "prepared", from |-> r] \in network
  /\ prepared' = prepared \cup {r}
  /\ UNCHANGED <<state, decided, network>>

Ends(d) ==
  /\ decided = "none"
  /\ d = "committed" => prepared = Managers
  /\ decided' = d
  /\ network' = network \cup {[kind |-> d]}
  /\ UNCHANGED <<state, prepared>>

Obeys(r, d) ==
  /\ [kind |-> d] \in network
  /\ state' = [state EXCEPT ![r] = d]
  /\ UNCHANGED <<prepared, decided, network>>

Next ==
  \/ \E r \in Managers : Prepares(r) \/ GivesUp(r) \/ Records(r)
  \/ \E d \in {"committed", "aborted"} : Ends(d) \/ \E r \in Managers : Obeys(r, d)

Consistent == \A r, s \in Managers : ~(state[r] = "committed" /\ state[s] = "aborted")
====
