------------------------------- MODULE Ledger -------------------------------
\* Bounded: Ledger.cfg checks N = 3, Values = {0, 1}, Phases = 2. It says
\* nothing of later phases.
\* Not exported: overflow of integers, enough(), forwarded decisions, and
\* that the assumptions and good rounds can be met.
EXTENDS HeardOf
CONSTANTS Values, Phases
VARIABLES
  state,      \* state[p] has the fields of process p
  phase       \* counted from 0
vars == <<state, phase>>

(* Helper methods -------------------------------------------------------- *)
isQuorum(count) == 2 * count > N

Inputs == Values
Start(p, input) ==
  [amount |-> input,
   mood |-> "EAGER",
   last |-> [class |-> "Pass"],
   entries |-> <<>>,
   seen |-> {}]
Init ==
  /\ phase = 0
  /\ state \in Product([p \in Proc |-> {Start(p, input) : input \in Inputs}])

(* Round Trade, Ledger.java:66 ------------------------------------------- *)
TradeSends(q, p) == TRUE
TradeMessage(q) ==
  IF Ordinal(state[q].mood, <<"CALM", "EAGER">>)
     <= Ordinal("CALM", <<"CALM", "EAGER">>)
  THEN [class |-> "Pass"]
  ELSE [class |-> "Offer", amount |-> state[q].amount]
TradeUpdate(p, HO) ==
  LET s == state[p]
      rcvd == {q \in HO : TradeSends(q, p)}
      msg(q) == TradeMessage(q)
      newMood ==
        IF isQuorum(Cardinality({q \in rcvd : msg(q).class = "Offer"}) - 1)
        THEN "CALM"
        ELSE "EAGER"
  IN  IF isQuorum(Cardinality(rcvd)) /\ InTurn(0) \in rcvd
      THEN IF msg(InTurn(0)).class = "Offer" /\ Size(s.entries) <= 1
           THEN [s EXCEPT !.mood = newMood,
                          !.last = IF msg(InTurn(0)).class # "Pass"
                                   THEN [class |-> "Offer", amount |-> msg(InTurn(0)).amount]
                                   ELSE [class |-> "Pass"],
                          !.entries = [k \in 0 .. Size(s.entries) |->
                                         IF k = Size(s.entries)
                                         THEN msg(InTurn(0)).amount
                                         ELSE s.entries[k]],
                          !.seen = {msg(InTurn(0)).amount} \cup s.seen]
           ELSE [s EXCEPT !.mood = newMood,
                          !.last = IF msg(InTurn(0)).class # "Pass"
                                   THEN [class |-> "Offer", amount |-> msg(InTurn(0)).amount]
                                   ELSE [class |-> "Pass"]]
      ELSE s

(* What may be heard ----------------------------------------------------- *)
Allowed(p) == SUBSET Proc

(* One round ------------------------------------------------------------- *)
Outcomes(p, HO) == {TradeUpdate(p, HO)}
Advance == phase' = phase + 1
Next ==
  /\ state' \in Alone(Outcomes, Allowed)
  /\ Advance
Spec == Init /\ [][Next]_vars
Bound == phase < Phases    \* where TLC stops

(* Claims ---------------------------------------------------------------- *)
\* What the processes may have heard in the step at hand
Causes ==
  Product([p \in Proc |-> {HO \in Allowed(p) : state'[p] \in Outcomes(p, HO)}])
EntriesAreSeen ==
  \A p \in Proc :
    \A i \in 0 .. Size(state[p].entries) - 1 :
      state[p].entries[i] \in state[p].seen
\* a quorum is heard ( * or not * )
AQuorumIsHeardOrNot ==
  [][\A HOs \in Causes :
       \A p \in Proc :
         state[p].mood = state'[p].mood \/ isQuorum(Cardinality(HOs[p]))]_vars
TwoEntries == \E p \in Proc : Size(state[p].entries) = 2
NeverTwoEntries == ~TwoEntries
=============================================================================
