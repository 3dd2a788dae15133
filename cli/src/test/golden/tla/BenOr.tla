------------------------------- MODULE BenOr -------------------------------
\* Bounded: BenOr.cfg checks N = 3, for any number of rounds.
\* Not exported: overflow of integers, enough(), forwarded decisions, and
\* that the assumptions and good rounds can be met.
EXTENDS HeardOf
VARIABLES
  state,      \* state[p] has the fields of process p
  round,      \* the round that comes next
  initial     \* the first state, of which claims speak
vars == <<state, round, initial>>

Inputs == BOOLEAN
Start(p, input) ==
  [x |-> input, vote |-> None, decision |-> None]
Init ==
  /\ round = "Vote"
  /\ state \in Product([p \in Proc |-> {Start(p, input) : input \in Inputs}])
  /\ initial = state

(* Round Vote, BenOr.java:55 --------------------------------------------- *)
VoteSends(q, p) == TRUE
VoteMessage(q) == state[q].x
VoteUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : VoteSends(q, p)}
      msg(q) == VoteMessage(q)
      value == 2 * Cardinality({q \in rcvd : ~msg(q)})
      holds == 2 * Cardinality({q \in rcvd : msg(q)}) > N
  IN  [s EXCEPT !.vote = IF value > N \/ holds \/ s.vote # None
                         THEN value <= N /\ (holds \/ s.vote)
                         ELSE None]

(* Round Decide, BenOr.java:78 ------------------------------------------- *)
DecideSends(q, p) == TRUE
DecideMessage(q) == [vote |-> state[q].vote]
DecideUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : DecideSends(q, p)}
      msg(q) == DecideMessage(q)
      any == Min({q \in rcvd : msg(q).vote # None})
  IN  {IF \E q \in rcvd : msg(q).vote # None
       THEN [s EXCEPT !.x = msg(any).vote,
                      !.vote = None,
                      !.decision = IF 2 * Cardinality({q \in rcvd :
                                                         /\ msg(q).vote # None
                                                         /\ msg(q).vote # None => msg(q).vote = msg(any).vote})
                                      > N
                                   THEN msg(any).vote
                                   ELSE s.decision]
       ELSE [s EXCEPT !.x = coin, !.vote = None]
       : coin \in BOOLEAN}

(* What may be heard ----------------------------------------------------- *)
\* majority, BenOr.java:98
Majority(p, HO) == 2 * Cardinality(HO) > N
Allowed(p) == {HO \in SUBSET Proc : Majority(p, HO)}

(* When the code does not throw ------------------------------------------ *)
DecideDefined(p, HO) ==
  LET rcvd == {q \in HO : DecideSends(q, p)}
      msg(q) == DecideMessage(q)
      any == Min({q \in rcvd : msg(q).vote # None})
  IN  (\E q \in rcvd : msg(q).vote # None) => msg(any).vote # None
Defined(p, HO) ==
  CASE round = "Vote" -> TRUE
    [] round = "Decide" -> DecideDefined(p, HO)

(* One round ------------------------------------------------------------- *)
Outcomes(p, HO) ==
  CASE round = "Vote" -> {VoteUpdate(p, HO)}
    [] round = "Decide" -> DecideUpdate(p, HO)
Advance ==
  /\ round' = CASE round = "Vote" -> "Decide"
                [] round = "Decide" -> "Vote"
  /\ UNCHANGED initial
Next ==
  /\ state' \in Alone(Outcomes, Allowed)
  /\ Advance
Spec == Init /\ [][Next]_vars

(* Claims ---------------------------------------------------------------- *)
Definedness ==
  \A p \in Proc : \A HO \in Allowed(p) : Defined(p, HO)
AfterADecisionAllHoldIt ==
  \A p \in Proc :
    state[p].decision # None =>
      \A q \in Proc : state[q].x = state[p].decision
AfterADecisionAllVoteForIt ==
  round = "Decide" =>
    \A p \in Proc :
      state[p].decision # None =>
        \A q \in Proc :
          /\ state[q].vote # None
          /\ state[q].vote # None => state[q].vote = state[p].decision
VotesAgree ==
  \A p, q \in Proc :
    state[p].vote # None /\ state[q].vote # None =>
      /\ (state[p].vote # None) = (state[q].vote # None)
      /\ state[p].vote # None => state[p].vote = state[q].vote
APhaseStartsWithoutVotes ==
  round = "Vote" => \A p \in Proc : state[p].vote = None
VotesAreInputs ==
  \A p \in Proc :
    state[p].vote # None =>
      \E q \in Proc : initial[q].x = state[p].vote
AllVoteWhereAllInputsAreEqual ==
  /\ round = "Vote" => TRUE
  /\ round = "Decide" =>
       \/ \E p, q \in Proc : initial[p].x # initial[q].x
       \/ \A p \in Proc : state[p].vote # None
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
OneDecides == \E p \in Proc : state[p].decision # None
NeverOneDecides == ~OneDecides
=============================================================================
