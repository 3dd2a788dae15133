----------------------------- MODULE PhaseKing -----------------------------
\* Bounded: PhaseKing.cfg checks N = 5, f = 1, Phases = 2. It says nothing of
\* later phases.
\* Not exported: overflow of integers, enough(), forwarded decisions, and
\* that the assumptions and good rounds can be met.
EXTENDS HeardOf
CONSTANTS f, Phases
ASSUME 0 <= f /\ 4 * f < N
VARIABLES
  state,      \* state[p] has the fields of process p
  round,      \* the round that comes next
  phase,      \* counted from 0
  alive,      \* those whom all have heard, unaltered, in every round so far
  initial     \* the first state, of which claims speak
vars == <<state, round, phase, alive, initial>>

(* Helper methods -------------------------------------------------------- *)
kingsFailed ==
  phase <= Cardinality({p \in Proc : p < phase /\ p \notin alive})

Inputs == BOOLEAN
Start(p, input) ==
  [x |-> input, firm |-> FALSE, decision |-> None]
Init ==
  /\ round = "Exchange"
  /\ phase = 0
  /\ alive = Proc
  /\ state \in Product([p \in Proc |-> {Start(p, input) : input \in Inputs}])
  /\ initial = state

(* Round Exchange, PhaseKing.java:63 ------------------------------------- *)
ExchangeSends(q, p) == TRUE
ExchangeMessage(q) == state[q].x
ExchangeMessages == BOOLEAN
ExchangeUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO.heard : ExchangeSends(q, p)}
  IN  {LET value == 2 * Cardinality({q \in rcvd : msg[q]})
       IN  [s EXCEPT !.x = value > N,
                     !.firm = \/ value > N + 2 * f
                              \/ 2 * Cardinality({q \in rcvd : ~msg[q]}) > N + 2 * f]
       : msg \in Arrivals(HO, rcvd, ExchangeMessage, ExchangeMessages)}

(* Round King, PhaseKing.java:77 ----------------------------------------- *)
KingSends(q, p) == TRUE
KingMessage(q) == state[q].x
KingMessages == BOOLEAN
KingUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO.heard : KingSends(q, p)}
  IN  {IF ~s.firm
       THEN IF InTurn(phase) \in rcvd
            THEN [s EXCEPT !.x = msg[InTurn(phase)],
                           !.firm = FALSE,
                           !.decision = IF phase = f THEN msg[InTurn(phase)] ELSE s.decision]
            ELSE [s EXCEPT !.x = FALSE,
                           !.firm = FALSE,
                           !.decision = IF phase = f THEN FALSE ELSE s.decision]
       ELSE [s EXCEPT !.firm = FALSE,
                      !.decision = IF phase = f THEN s.x ELSE s.decision]
       : msg \in Arrivals(HO, rcvd, KingMessage, KingMessages)}

(* What may be heard ----------------------------------------------------- *)
\* synchronous-byzantine(f), PhaseKing.java:91
SynchronousByzantineF(kernel) ==
  Cardinality({q \in alive : q \in kernel}) + f >= N
Allowed(p) == AlteredHO

(* One round ------------------------------------------------------------- *)
Outcomes(p, HO) ==
  CASE round = "Exchange" -> ExchangeUpdate(p, HO)
    [] round = "King" -> KingUpdate(p, HO)
Advance ==
  /\ round' = CASE round = "Exchange" -> "King"
                [] round = "King" -> "Exchange"
  /\ phase' = IF round = "King" THEN phase + 1 ELSE phase
  /\ UNCHANGED initial
Next ==
  /\ \E step \in ByKernel(Outcomes, Allowed, Safe, SynchronousByzantineF) :
       state' = step.state /\ alive' = alive \cap step.kernel
  /\ Advance
Spec == Init /\ [][Next]_vars
Bound == phase < Phases    \* where TLC stops

(* Claims ---------------------------------------------------------------- *)
AtMostFAreFaulty == Cardinality(alive) + f >= N
AllHoldTheValueOfOneThatIsFirm ==
  round = "King" =>
    \A p \in Proc :
      state[p].firm => \A q \in Proc : state[q].x = state[p].x
AfterAnHonestKingAllHoldOneValue ==
  round = "Exchange" =>
    kingsFailed \/ (\A p, q \in Proc : state[p].x = state[q].x)
AfterAnHonestKingAllAreFirm ==
  round = "King" => kingsFailed \/ (\A p \in Proc : state[p].firm)
WithOneInputAllAreFirm ==
  round = "King" =>
    \A p \in Proc :
      state[p].firm \/ (\E q \in Proc : initial[q].x # state[p].x)
\* a decision comes after f + 1 kings, and is held
ADecisionComesAfterF1KingsAndIsHeld ==
  \A p \in Proc :
    state[p].decision # None =>
      phase > f /\ state[p].decision = state[p].x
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
AllDecide == \A p \in Proc : state[p].decision # None
NeverAllDecide == ~AllDecide
=============================================================================
