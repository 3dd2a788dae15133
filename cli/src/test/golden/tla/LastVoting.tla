----------------------------- MODULE LastVoting -----------------------------
\* Bounded: LastVoting.cfg checks N = 3, Values = {0, 1}, Phases = 2. It says
\* nothing of later phases.
\* Not exported: overflow of integers, enough(), forwarded decisions, and
\* that the assumptions and good rounds can be met.
EXTENDS HeardOf
CONSTANTS Values, Phases
VARIABLES
  state,      \* state[p] has the fields of process p
  round,      \* the round that comes next
  phase,      \* counted from 0
  coord,      \* who coordinates: any process, the same for all
  initial     \* the first state, of which claims speak
vars == <<state, round, phase, coord, initial>>

Inputs == Values
Start(p, input) ==
  [x |-> input,
   ts |-> 0,
   vote |-> Null,
   commit |-> FALSE,
   ready |-> FALSE,
   decision |-> None]
Init ==
  /\ round = "Collect"
  /\ phase = 0
  /\ coord \in Proc
  /\ state \in Product([p \in Proc |-> {Start(p, input) : input \in Inputs}])
  /\ initial = state

(* Round Collect, LastVoting.java:62 ------------------------------------- *)
CollectSends(q, p) == coord = p
CollectMessage(q) == [x |-> state[q].x, ts |-> state[q].ts]
CollectUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : CollectSends(q, p)}
      msg(q) == CollectMessage(q)
      best == Min(Best(rcvd, LAMBDA q : msg(q).ts))
  IN  IF p = coord /\ 2 * Cardinality(rcvd) > N
      THEN [s EXCEPT !.vote = msg(best).x, !.commit = TRUE]
      ELSE s

(* Round Propose, LastVoting.java:80 ------------------------------------- *)
ProposeSends(q, p) == q = coord /\ state[q].commit
ProposeMessage(q) == state[q].vote
ProposeUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : ProposeSends(q, p)}
      msg(q) == ProposeMessage(q)
  IN  IF coord \in rcvd
      THEN [s EXCEPT !.x = msg(coord), !.ts = phase + 1]
      ELSE s

(* Round Acknowledge, LastVoting.java:98 --------------------------------- *)
AcknowledgeSends(q, p) == state[q].ts = phase + 1 /\ coord = p
AcknowledgeMessage(q) == "Ack"
AcknowledgeUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : AcknowledgeSends(q, p)}
  IN  IF p = coord /\ 2 * Cardinality(rcvd) > N
      THEN [s EXCEPT !.ready = TRUE]
      ELSE s

(* Round Decide, LastVoting.java:115 ------------------------------------- *)
DecideSends(q, p) == q = coord /\ state[q].ready
DecideMessage(q) == state[q].vote
DecideUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : DecideSends(q, p)}
      msg(q) == DecideMessage(q)
  IN  [s EXCEPT !.commit = FALSE,
                !.ready = FALSE,
                !.decision = IF coord \in rcvd THEN msg(coord) ELSE s.decision]

(* What may be heard ----------------------------------------------------- *)
Allowed(p) == SUBSET Proc

(* When the code does not throw ------------------------------------------ *)
SendDefined ==
  round = "Decide" =>
    \A q \in Proc :
      q = coord /\ state[q].ready => state[q].vote # Null
CollectDefined(p, HO) ==
  LET rcvd == {q \in HO : CollectSends(q, p)}
  IN  p = coord /\ 2 * Cardinality(rcvd) > N => rcvd # {}
Defined(p, HO) ==
  CASE round = "Collect" -> CollectDefined(p, HO)
    [] round = "Propose" -> TRUE
    [] round = "Acknowledge" -> TRUE
    [] round = "Decide" -> TRUE

(* One round ------------------------------------------------------------- *)
Outcomes(p, HO) ==
  CASE round = "Collect" -> {CollectUpdate(p, HO)}
    [] round = "Propose" -> {ProposeUpdate(p, HO)}
    [] round = "Acknowledge" -> {AcknowledgeUpdate(p, HO)}
    [] round = "Decide" -> {DecideUpdate(p, HO)}
Advance ==
  /\ round' = CASE round = "Collect" -> "Propose"
                [] round = "Propose" -> "Acknowledge"
                [] round = "Acknowledge" -> "Decide"
                [] round = "Decide" -> "Collect"
  /\ phase' = IF round = "Decide" THEN phase + 1 ELSE phase
  /\ coord' \in IF round = "Decide" THEN Proc ELSE {coord}
  /\ UNCHANGED initial
Next ==
  /\ state' \in Alone(Outcomes, Allowed)
  /\ Advance
Spec == Init /\ [][Next]_vars
Bound == phase < Phases    \* where TLC stops

(* Claims ---------------------------------------------------------------- *)
Definedness ==
  /\ SendDefined
  /\ \A p \in Proc : \A HO \in Allowed(p) : Defined(p, HO)
\* a decision is locked: of a majority, whoever has as recent a timestamp
\* holds the same value
ADecisionIsLocked ==
  \A p \in Proc :
    state[p].decision # None =>
      2 * Cardinality({q \in Proc :
                         \A r \in Proc :
                           state[r].ts < state[q].ts \/ state[r].x = state[p].decision})
      > N
AfterADecisionOnlyItsValueIsVotedFor ==
  \A p \in Proc :
    state[p].decision # None =>
      \A q \in Proc :
        state[q].commit => state[q].vote = state[p].decision
OnlyACommittedProcessIsReady ==
  \A p \in Proc : state[p].ready => state[p].commit
APhaseStartsWithNobodyCommitted ==
  round = "Collect" => \A p \in Proc : ~state[p].commit
NobodyIsReadyBeforeTheVoteIsAcknowledged ==
  round \in {"Propose", "Acknowledge"} =>
    \A p \in Proc : ~state[p].ready
AMajorityHasAcknowledgedBeforeTheCoordinatorIsReady ==
  round = "Decide" =>
    \/ \A p \in Proc : ~state[p].ready
    \/ 2 * Cardinality({p \in Proc : state[p].ts = phase + 1}) > N
TimestampsAreOfEarlierPhases ==
  round \in {"Collect", "Propose"} =>
    \A p \in Proc : state[p].ts <= phase
TimestampsAreOfPhasesSoFar ==
  round \in {"Acknowledge", "Decide"} =>
    \A p \in Proc : state[p].ts <= phase + 1
\* this phase's timestamp comes with the coordinator's vote
ThisPhasesTimestampComesWithTheCoordinatorsVote ==
  round \in {"Acknowledge", "Decide"} =>
    \A p \in Proc :
      \/ state[p].ts <= phase
      \/ state[coord].commit /\ state[coord].vote = state[p].x
VotesAreInputs ==
  \A p \in Proc :
    state[p].commit => \E q \in Proc : initial[q].x = state[p].vote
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

(* Invariants that Earshot has found ------------------------------------- *)
VoteIsSetWhereCommit ==
  \A p \in Proc : state[p].commit => state[p].vote # Null
=============================================================================
