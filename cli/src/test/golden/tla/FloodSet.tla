------------------------------ MODULE FloodSet ------------------------------
\* Bounded: FloodSet.cfg checks N = 3, f = 1, Values = {0, 1}, Phases = 2. It
\* says nothing of later phases.
\* Not exported: overflow of integers, enough(), forwarded decisions, and
\* that the assumptions and good rounds can be met.
EXTENDS HeardOf
CONSTANTS f, Values, Phases
ASSUME 0 <= f /\ f < N
VARIABLES
  state,      \* state[p] has the fields of process p
  phase,      \* counted from 0
  alive,      \* those whom all have heard in every round so far
  initial     \* the first state, of which claims speak
vars == <<state, phase, alive, initial>>

Inputs == Values
Start(p, input) ==
  [known |-> [e \in Proc |-> IF e = p THEN input ELSE None],
   decision |-> None]
Init ==
  /\ phase = 0
  /\ alive = Proc
  /\ state \in Product([p \in Proc |-> {Start(p, input) : input \in Inputs}])
  /\ initial = state

(* Round Flood, FloodSet.java:55 ----------------------------------------- *)
FloodSends(q, p) == TRUE
FloodMessage(q) == state[q].known
FloodUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : FloodSends(q, p)}
      msg(q) == FloodMessage(q)
      any(e) == Min({q \in rcvd : msg(q)[e] # None})
  IN  [s EXCEPT !.known = [e \in Proc |->
                             IF \E q \in rcvd : msg(q)[e] # None
                             THEN msg(any(e))[e]
                             ELSE None],
                !.decision = IF phase = f
                             THEN [e \in Proc |->
                                     IF \E q \in rcvd : msg(q)[e] # None
                                     THEN msg(any(e))[e]
                                     ELSE None]
                             ELSE s.decision]

(* What may be heard ----------------------------------------------------- *)
\* synchronous-crash(f), FloodSet.java:69
SynchronousCrashF(p, HO) == \A q \in HO : q \in alive
\* synchronous-crash(f), FloodSet.java:69
SynchronousCrashFKernel(kernel) ==
  Cardinality({q \in alive : q \in kernel}) + f >= N
Allowed(p) == {HO \in SUBSET Proc : SynchronousCrashF(p, HO)}

(* One round ------------------------------------------------------------- *)
Outcomes(p, HO) == {FloodUpdate(p, HO)}
Advance ==
  /\ phase' = phase + 1
  /\ UNCHANGED initial
Next ==
  /\ \E step \in ByKernel(Outcomes, Allowed, Heard, SynchronousCrashFKernel) :
       state' = step.state /\ alive' = alive \cap step.kernel
  /\ Advance
Spec == Init /\ [][Next]_vars
Bound == phase < Phases    \* where TLC stops

(* Claims ---------------------------------------------------------------- *)
AtMostFHaveCrashed ==
  Cardinality({q \in Proc : q \notin alive}) <= f
Validity ==
  \A p, q \in Proc :
    state[p].known[q] # None =>
      /\ (state[p].known[q] # None) = (initial[q].known[q] # None)
      /\ state[p].known[q] # None =>
           state[p].known[q] = initial[q].known[q]
\* a crash in every round so far, or all know the same
ACrashInEveryRoundSoFarOrAllKnowTheSame ==
  \/ phase <= Cardinality({p \in Proc : p \notin alive})
  \/ \A p, q, e \in Proc :
       /\ (state[p].known[e] # None) = (state[q].known[e] # None)
       /\ state[p].known[e] # None => state[p].known[e] = state[q].known[e]
\* a decision comes after round f + 1, and is what is known
ADecisionComesAfterRoundF1AndIsWhatIsKnown ==
  \A p \in Proc :
    state[p].decision # None =>
      /\ phase > f
      /\ \A e \in Proc :
           /\ (state[p].known[e] # None) = (state[p].decision[e] # None)
           /\ state[p].known[e] # None =>
                state[p].known[e] = state[p].decision[e]
WhoIsAliveKnowsItsOwnInput ==
  \A p \in alive : state[p].known[p] # None
Agreement ==
  \A p, q \in Proc :
    state[p].decision # None /\ state[q].decision # None =>
      \A e \in Proc :
        /\ (state[p].decision[e] # None) = (state[q].decision[e] # None)
        /\ state[p].decision[e] # None =>
             state[p].decision[e] = state[q].decision[e]
TheInputsOfTheCorrectAreDecided ==
  \A p \in Proc :
    state[p].decision # None =>
      \A q \in alive : state[p].decision[q] # None
Irrevocability ==
  [][\A p \in Proc :
       state[p].decision # None =>
         /\ state'[p].decision # None
         /\ \A e \in Proc :
              /\ (state'[p].decision[e] # None) = (state[p].decision[e] # None)
              /\ state'[p].decision[e] # None =>
                   state'[p].decision[e] = state[p].decision[e]]_vars
AllDecide == \A p \in Proc : state[p].decision # None
NeverAllDecide == ~AllDecide
=============================================================================
