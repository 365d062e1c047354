---- MODULE Synod ----
\* The actions of synod.ded. A message stays in the network forever, so it can be
\* received late, repeatedly or never.
EXTENDS Naturals, FiniteSets, TLC
CONSTANTS Acceptors, Values, Ballots, None
VARIABLES promised, accepted, network

Symmetry == Permutations(Acceptors) \cup Permutations(Values)
Majorities == {S \in SUBSET Acceptors : 2 * Cardinality(S) > Cardinality(Acceptors)}
Sent(kind) == {m \in network : m.kind = kind}
Send(m) == network' = network \cup {m}

Init ==
  /\ promised = [a \in Acceptors |-> 0]
  /\ accepted = [a \in Acceptors |-> [ballot |-> 0, value |-> None]]
  /\ network = {}

Starts(b) ==
  /\ Send([kind |-> "prepare", ballot |-> b])
  /\ UNCHANGED <<promised, accepted>>

Promises(a) == \E m \in Sent("prepare") :
  /\ m.ballot > promised[a]
  /\ promised' = [promised EXCEPT ![a] = m.ballot]
  /\ Send([kind |-> "promise", from |-> a, ballot |-> m.ballot, last |-> accepted[a]])
  /\ UNCHANGED accepted

Allowed(b, v) == \E S \in Majorities :
  LET replies == {m \in Sent("promise") : m.ballot = b /\ m.from \in S}
  IN /\ {m.from : m \in replies} = S
     /\ \E highest \in replies :
          /\ \A m \in replies : m.last.ballot <= highest.last.ballot
          /\ highest.last.value \in {None, v}

Proposes(b, v) ==
  /\ \A m \in Sent("accept") : m.ballot # b
  /\ Allowed(b, v)
  /\ Send([kind |-> "accept", ballot |-> b, value |-> v])
  /\ UNCHANGED <<promised, accepted>>

Accepts(a) == \E m \in Sent("accept") :
  /\ m.ballot >= promised[a]
  /\ promised' = [promised EXCEPT ![a] = m.ballot]
  /\ accepted' = [accepted EXCEPT ![a] = [ballot |-> m.ballot, value |-> m.value]]
  /\ Send([kind |-> "voted", from |-> a, ballot |-> m.ballot, value |-> m.value])

Next ==
  \/ \E b \in 1..Ballots : Starts(b) \/ \E v \in Values : Proposes(b, v)
  \/ \E a \in Acceptors : Promises(a) \/ Accepts(a)

Chosen(v) == \E b \in 1..Ballots :
  {m.from : m \in {n \in Sent("voted") : n.ballot = b /\ n.value = v}} \in Majorities

Agreement == \A v, w \in Values : Chosen(v) /\ Chosen(w) => v = w
====
