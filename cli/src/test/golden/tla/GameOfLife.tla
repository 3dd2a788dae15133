----------------------------- MODULE GameOfLife -----------------------------
\* Bounded: GameOfLife.cfg checks N = 3, width = 2, generations = 4, Phases =
\* 4. It says nothing of later phases.
\* Not exported: overflow of integers, enough(), forwarded decisions, and
\* that the assumptions and good rounds can be met.
EXTENDS HeardOf
CONSTANTS width, generations, Phases
ASSUME 0 < width /\ width <= N
ASSUME 0 < generations
VARIABLES
  state,      \* state[p] has the fields of process p
  phase       \* counted from 0
vars == <<state, phase>>

Inputs == BOOLEAN
Start(p, input) == [live |-> input, decision |-> None]
Init ==
  /\ phase = 0
  /\ state \in Product([p \in Proc |-> {Start(p, input) : input \in Inputs}])

(* Round Generation, GameOfLife.java:79 ---------------------------------- *)
GenerationSends(q, p) == TRUE
GenerationMessage(q) == state[q].live
GenerationUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : GenerationSends(q, p)}
      msg(q) == GenerationMessage(q)
      at ==
        IF InTurn(p - width - 1) \in rcvd /\ msg(InTurn(p - width - 1))
        THEN 1
        ELSE 0
      at_2 ==
        IF InTurn(p + 1 - width) \in rcvd /\ msg(InTurn(p + 1 - width))
        THEN 1
        ELSE 0
      at_3 ==
        IF InTurn(p - width) \in rcvd /\ msg(InTurn(p - width))
        THEN 1
        ELSE 0
      at_4 ==
        IF InTurn(p - 1) \in rcvd /\ msg(InTurn(p - 1)) THEN 1 ELSE 0
      at_5 ==
        IF InTurn(p + 1) \in rcvd /\ msg(InTurn(p + 1)) THEN 1 ELSE 0
      at_6 ==
        IF InTurn(p + width) \in rcvd /\ msg(InTurn(p + width))
        THEN 1
        ELSE 0
      at_7 ==
        IF InTurn(p + width - 1) \in rcvd /\ msg(InTurn(p + width - 1))
        THEN 1
        ELSE 0
      at_8 ==
        IF InTurn(p + width + 1) \in rcvd /\ msg(InTurn(p + width + 1))
        THEN 1
        ELSE 0
      around == at + at_2 + at_3 + at_4 + at_5 + at_6 + at_7 + at_8
  IN  IF around = 3
      THEN [s EXCEPT !.live = TRUE,
                     !.decision = IF phase + 1 = generations THEN TRUE ELSE s.decision]
      ELSE [s EXCEPT !.live = s.live /\ around = 2,
                     !.decision = IF phase + 1 = generations
                                  THEN s.live /\ around = 2
                                  ELSE s.decision]

(* What may be heard ----------------------------------------------------- *)
\* each hears its neighbours, GameOfLife.java:97
EachHearsItsNeighbours(p, HO) ==
  LET at == IF InTurn(p - width - 1) \in HO THEN 1 ELSE 0
      at_2 == IF InTurn(p + 1 - width) \in HO THEN 1 ELSE 0
      at_3 == IF InTurn(p - width) \in HO THEN 1 ELSE 0
      at_4 == IF InTurn(p - 1) \in HO THEN 1 ELSE 0
      at_5 == IF InTurn(p + 1) \in HO THEN 1 ELSE 0
      at_6 == IF InTurn(p + width) \in HO THEN 1 ELSE 0
      at_7 == IF InTurn(p + width - 1) \in HO THEN 1 ELSE 0
      at_8 == IF InTurn(p + width + 1) \in HO THEN 1 ELSE 0
      around == at + at_2 + at_3 + at_4 + at_5 + at_6 + at_7 + at_8
  IN  around = 8
Allowed(p) ==
  {HO \in SUBSET Proc : EachHearsItsNeighbours(p, HO)}

(* One round ------------------------------------------------------------- *)
Outcomes(p, HO) == {GenerationUpdate(p, HO)}
Advance == phase' = phase + 1
Next ==
  /\ state' \in Alone(Outcomes, Allowed)
  /\ Advance
Spec == Init /\ [][Next]_vars
Bound == phase < Phases    \* where TLC stops

(* Claims ---------------------------------------------------------------- *)
TheOutputIsTheLastGeneration ==
  \A p \in Proc :
    IF phase = generations
    THEN state[p].decision # None /\ state[p].decision = state[p].live
    ELSE (state[p].decision # None) = (phase > generations)
AllPutOutInTheSameRound ==
  \/ \A p \in Proc : state[p].decision # None
  \/ \A p \in Proc : state[p].decision = None
ARoundIsAGenerationOfTheWholeBoard ==
  [][LET at(p) == IF state[InTurn(p - width - 1)].live THEN 1 ELSE 0
         at_2(p) == IF state[InTurn(p + 1 - width)].live THEN 1 ELSE 0
         at_3(p) == IF state[InTurn(p - width)].live THEN 1 ELSE 0
         at_4(p) == IF state[InTurn(p - 1)].live THEN 1 ELSE 0
         at_5(p) == IF state[InTurn(p + 1)].live THEN 1 ELSE 0
         at_6(p) == IF state[InTurn(p + width)].live THEN 1 ELSE 0
         at_7(p) == IF state[InTurn(p + width - 1)].live THEN 1 ELSE 0
         at_8(p) == IF state[InTurn(p + width + 1)].live THEN 1 ELSE 0
         around(p) ==
           at(p)
           + at_2(p)
           + at_3(p)
           + at_4(p)
           + at_5(p)
           + at_6(p)
           + at_7(p)
           + at_8(p)
     IN  \A p \in Proc :
           state'[p].live
           = (IF state[p].live
              THEN around(p) >= 2 /\ around(p) <= 3
              ELSE around(p) = 3)]_vars
Irrevocability ==
  [][\A p \in Proc :
       state[p].decision # None =>
         /\ state'[p].decision # None
         /\ state'[p].decision = state[p].decision]_vars
ACellIsPutOutAsLive ==
  \E p \in Proc : state[p].decision # None /\ state[p].decision
NeverACellIsPutOutAsLive == ~ACellIsPutOutAsLive
=============================================================================
