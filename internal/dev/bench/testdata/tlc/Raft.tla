---- MODULE Raft ----
\* The actions of the bundled agreement/raft, one message at a time. A message stays
\* in the network forever, so it can be received late, repeatedly or never.
EXTENDS Naturals, FiniteSets, Sequences
CONSTANTS MaxTerm, MaxLog
VARIABLES node, network, led, committed

Nodes == {"a", "b", "c"}
Command == [a |-> "x", b |-> "y", c |-> ""]
Sent(kind) == {m \in network : m.kind = kind}
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Majority(S) == 2 * Cardinality(S) > Cardinality(Nodes)
TermAt(log, i) == IF i = 0 THEN 0 ELSE log[i].term
Leads(s, n) == n \in s.votes /\ Majority(s.votes)
NoIndexes == [n \in Nodes |-> 0]

Init ==
  /\ node = [n \in Nodes |->
       [term |-> 0, voted |-> FALSE, votes |-> {}, log |-> <<>>, commit |-> 0,
        prev |-> NoIndexes, match |-> NoIndexes,
        timeouts |-> IF n = "c" THEN 0 ELSE 2, commands |-> IF n = "c" THEN 0 ELSE 1]]
  /\ network = {}
  /\ led = {}
  /\ committed = {}

\* A node adopts the largest term that it has seen.
Adopt(s, t) ==
  IF t > s.term
  THEN [s EXCEPT !.term = t, !.voted = FALSE, !.votes = {}, !.prev = NoIndexes, !.match = NoIndexes]
  ELSE s

\* Node n takes the state s and sends some messages.
Step(n, s, messages) ==
  /\ node' = [node EXCEPT ![n] = s]
  /\ network' = network \cup messages
  /\ led' = led \cup IF Leads(s, n) THEN {<<n, s.term>>} ELSE {}
  /\ committed' = committed \cup
       {[index |-> i, entry |-> s.log[i], term |-> s.term] : i \in {j \in 1..Len(s.log) : j <= s.commit}}

Campaigns(n) == LET s == node[n] IN
  /\ s.timeouts > 0 /\ s.term < MaxTerm /\ ~Leads(s, n)
  /\ Step(n, [Adopt(s, s.term + 1) EXCEPT !.voted = TRUE, !.votes = {n}, !.timeouts = @ - 1],
          {[kind |-> "request", to |-> m, from |-> n, term |-> s.term + 1,
            index |-> Len(s.log), last |-> TermAt(s.log, Len(s.log))] : m \in Nodes \ {n}})

Votes == \E m \in Sent("request") :
  LET s == Adopt(node[m.to], m.term)
      last == TermAt(s.log, Len(s.log))
      current == m.last > last \/ (m.last = last /\ m.index >= Len(s.log))
  IN IF s.term = m.term /\ ~s.voted /\ current
     THEN Step(m.to, [s EXCEPT !.voted = TRUE], {[kind |-> "vote", to |-> m.from, from |-> m.to, term |-> m.term]})
     ELSE Step(m.to, s, {})

Counts == \E m \in Sent("vote") : LET s == node[m.to] IN
  /\ s.term = m.term /\ ~Leads(s, m.to)
  /\ Step(m.to, [s EXCEPT !.votes = @ \cup {m.from}, !.prev = [n \in Nodes |-> Len(s.log)]], {})

Commands(n) == LET s == node[n] IN
  /\ s.commands > 0 /\ Leads(s, n) /\ Len(s.log) < MaxLog
  /\ Step(n, [s EXCEPT !.log = Append(@, [term |-> s.term, command |-> Command[n]]), !.commands = 0], {})

\* The leader sends a peer the entry after prev, or a heartbeat.
Probes(n, peer) == LET s == node[n]
                       i == s.prev[peer] IN
  /\ Leads(s, n) /\ peer # n
  /\ Step(n, s, {[kind |-> "append", to |-> peer, from |-> n, term |-> s.term, index |-> i, last |-> TermAt(s.log, i),
                  entries |-> IF i < Len(s.log) THEN <<s.log[i + 1]>> ELSE <<>>, commit |-> s.commit]})

Appends == \E m \in Sent("append") :
  LET s == Adopt(node[m.to], m.term)
      Reply(kind, i) == {[kind |-> kind, to |-> m.from, from |-> m.to, term |-> s.term, index |-> i]}
      agreed == m.index + Len(m.entries)
      known == m.entries = <<>> \/ (agreed <= Len(s.log) /\ s.log[agreed].term = m.entries[1].term)
      log == IF known THEN s.log ELSE SubSeq(s.log, 1, m.index) \o m.entries
      commit == Max({s.commit} \cup {j \in 1..agreed : j <= m.commit})
  IN IF m.term < s.term THEN Step(m.to, s, Reply("refused", 0))
     ELSE IF m.index > Len(s.log) \/ TermAt(s.log, m.index) # m.last THEN Step(m.to, s, Reply("refused", m.index))
     ELSE Step(m.to, [s EXCEPT !.log = log, !.commit = commit], Reply("appended", agreed))

BacksUp == \E m \in Sent("refused") : LET s == Adopt(node[m.to], m.term) IN
  IF s.term = m.term /\ Leads(s, m.to) /\ s.prev[m.from] = m.index /\ m.index > 0
  THEN Step(m.to, [s EXCEPT !.prev[m.from] = @ - 1], {})
  ELSE Step(m.to, s, {})

\* The leader commits an entry of its own term that a majority stores.
Advances == \E m \in Sent("appended") :
  LET s == node[m.to]
      match == [s.match EXCEPT ![m.from] = Max({@, m.index})]
      safe == {i \in 1..Len(s.log) : s.log[i].term = s.term /\ Majority({n \in Nodes : n = m.to \/ match[n] >= i})}
  IN /\ s.term = m.term /\ Leads(s, m.to)
     /\ Step(m.to, [s EXCEPT !.prev[m.from] = Max({@, m.index}), !.match = match, !.commit = Max({@} \cup safe)], {})

Next ==
  \/ Votes \/ Counts \/ Appends \/ BacksUp \/ Advances
  \/ \E n \in Nodes : Campaigns(n) \/ Commands(n) \/ \E peer \in Nodes : Probes(n, peer)

Has(log, i, entry) == i <= Len(log) /\ log[i] = entry
ElectionSafety == \A x, y \in led : x[2] = y[2] => x = y
LogMatching == \A n, m \in Nodes : \A i \in 1..Len(node[n].log) :
  (i <= Len(node[m].log) /\ node[m].log[i].term = node[n].log[i].term) =>
    SubSeq(node[n].log, 1, i) = SubSeq(node[m].log, 1, i)
LeaderCompleteness == \A c \in committed, n \in Nodes :
  (Leads(node[n], n) /\ node[n].term > c.term) => Has(node[n].log, c.index, c.entry)
StateMachineSafety == \A c, d \in committed : c.index = d.index => c.entry.command = d.entry.command
Safety == ElectionSafety /\ LogMatching /\ LeaderCompleteness /\ StateMachineSafety
====
