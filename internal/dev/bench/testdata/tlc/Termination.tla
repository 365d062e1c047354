---- MODULE Termination ----
\* The actions of termination.ded. A message stays in the network until it is lost, so it can be
\* received several times, and in any order.
CONSTANT Managers
VARIABLES vote, votes, decided, outcome, ballots, orders
vars == <<vote, votes, decided, outcome, ballots, orders>>

Init ==
  /\ vote \in [Managers -> {"yes", "no"}]
  /\ votes = {}
  /\ decided = "none"
  /\ outcome = [r \in Managers |-> "none"]
  /\ ballots = {}
  /\ orders = {}

Sends(r) ==
  /\ outcome[r] = "none"
  /\ ballots' = ballots \cup {r}
  /\ UNCHANGED <<vote, votes, decided, outcome, orders>>

Records(r) ==
  /\ r \in ballots
  /\ decided = "none"
  /\ votes' = votes \cup {r}
  /\ UNCHANGED <<vote, decided, outcome, ballots, orders>>

Decides ==
  /\ decided = "none"
  /\ \/ votes = Managers /\ (\A r \in Managers : vote[r] = "yes") /\ decided' = "commit"
     \/ (\E r \in votes : vote[r] = "no") /\ decided' = "abort"
  /\ UNCHANGED <<vote, votes, outcome, ballots, orders>>

Answers(r) ==
  /\ r \in ballots
  /\ decided # "none"
  /\ orders' = orders \cup {r}
  /\ UNCHANGED <<vote, votes, decided, outcome, ballots>>

Obeys(r) ==
  /\ r \in orders
  /\ outcome' = [outcome EXCEPT ![r] = decided]
  /\ UNCHANGED <<vote, votes, decided, ballots, orders>>

Loses(r) ==
  /\ \/ ballots' = ballots \ {r} /\ UNCHANGED orders
     \/ orders' = orders \ {r} /\ UNCHANGED ballots
  /\ UNCHANGED <<vote, votes, decided, outcome>>

Next == Decides \/ \E r \in Managers : Sends(r) \/ Records(r) \/ Answers(r) \/ Obeys(r) \/ Loses(r)

\* Strong fairness makes the links fair-lossy: a message that is sent forever is eventually received.
Fairness ==
  /\ WF_vars(Decides)
  /\ \A r \in Managers :
       WF_vars(Sends(r)) /\ SF_vars(Records(r)) /\ SF_vars(Answers(r)) /\ SF_vars(Obeys(r))
Spec == Init /\ [][Next]_vars /\ Fairness

NoVeto == \A r, s \in Managers : ~(outcome[r] = "commit" /\ vote[s] = "no")
Terminates == <>(\A r \in Managers : outcome[r] # "none")
====
