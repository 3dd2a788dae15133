---------------------------- MODULE OneThirdRule ----------------------------
\* Bounded: OneThirdRule.cfg checks N = 3, Values = {0, 1}, for any number of
\* rounds.
\* Not exported: overflow of integers, enough(), forwarded decisions, and
\* that the assumptions and good rounds can be met.
EXTENDS HeardOf
CONSTANTS Values
VARIABLES
  state,      \* state[p] has the fields of process p
  initial     \* the first state, of which claims speak
vars == <<state, initial>>

Inputs == Values
Start(p, input) == [x |-> input, decision |-> None]
Init ==
  /\ state \in Product([p \in Proc |-> {Start(p, input) : input \in Inputs}])
  /\ initial = state

(* Round Vote, OneThirdRule.java:46 -------------------------------------- *)
VoteSends(q, p) == TRUE
VoteMessage(q) == state[q].x
VoteUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : VoteSends(q, p)}
      msg(q) == VoteMessage(q)
      mostOften == SmallestMostOften(rcvd, LAMBDA q : msg(q))
  IN  IF 3 * Cardinality(rcvd) > 2 * N
      THEN [s EXCEPT !.x = mostOften,
                     !.decision = IF 3 * Cardinality({q \in rcvd : msg(q) = mostOften}) > 2 * N
                                  THEN mostOften
                                  ELSE s.decision]
      ELSE s

(* What may be heard ----------------------------------------------------- *)
Allowed(p) == SUBSET Proc

(* When the code does not throw ------------------------------------------ *)
VoteDefined(p, HO) ==
  LET rcvd == {q \in HO : VoteSends(q, p)}
  IN  3 * Cardinality(rcvd) <= 2 * N \/ rcvd # {}
Defined(p, HO) == VoteDefined(p, HO)

(* One round ------------------------------------------------------------- *)
Outcomes(p, HO) == {VoteUpdate(p, HO)}
Advance == UNCHANGED initial
Next ==
  /\ state' \in Alone(Outcomes, Allowed)
  /\ Advance
Spec == Init /\ [][Next]_vars

(* Claims ---------------------------------------------------------------- *)
Definedness ==
  \A p \in Proc : \A HO \in Allowed(p) : Defined(p, HO)
ADecisionHasTwoThirdsBehindIt ==
  \A p \in Proc :
    state[p].decision # None =>
      3 * Cardinality({q \in Proc : state[q].x = state[p].decision})
      > 2 * N
ValuesAreInputs ==
  \A p \in Proc : \E q \in Proc : initial[q].x = state[p].x
Validity ==
  \A p \in Proc :
    state[p].decision # None =>
      \E q \in Proc : initial[q].x = state[p].decision
Agreement ==
  \A p, q \in Proc :
    state[p].decision # None /\ state[q].decision # None =>
      state[p].decision = state[q].decision
Irrevocability ==
  [][\A p \in Proc :
       state[p].decision # None =>
         /\ state'[p].decision # None
         /\ state'[p].decision = state[p].decision]_vars
OneDecidesBeforeAnother ==
  /\ \E p \in Proc : state[p].decision # None
  /\ \E p \in Proc : state[p].decision = None
NeverOneDecidesBeforeAnother == ~OneDecidesBeforeAnother
=============================================================================
