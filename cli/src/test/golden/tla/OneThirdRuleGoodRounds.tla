----------------------- MODULE OneThirdRuleGoodRounds -----------------------
\* After any run of OneThirdRule, good rounds may follow. What each of them
\* reaches is an invariant. The bounds are those of that module.
EXTENDS OneThirdRule
VARIABLE good    \* 0 before the good rounds, then the number of the last one

(* all decide after two good rounds, OneThirdRule.java:74 ---------------- *)
\* uniform-more-than(2/3)
UniformMoreThan23(p, HO) == 3 * Cardinality(HO) > 2 * N
\* uniform-more-than(2/3)
UniformMoreThan23Together(HOs) ==
  \A p, q, r \in Proc : (r \in HOs[p]) = (r \in HOs[q])
GoodRound1(p) == {HO \in Allowed(p) : UniformMoreThan23(p, HO)}
AllHoldOneValue ==
  good = 1 => \A p, q \in Proc : state[p].x = state[q].x
GoodRound2(p) == {HO \in Allowed(p) : UniformMoreThan23(p, HO)}
AllHaveDecided ==
  good = 2 => \A p \in Proc : state[p].decision # None

GoodNext ==
  \/ good = 0 /\ good' = 0 /\ Next
  \/ /\ good = 0 /\ good' = 1
     /\ \E step \in Together(Outcomes, GoodRound1, Heard, UniformMoreThan23Together) :
          state' = step.state
     /\ Advance
  \/ /\ good = 1 /\ good' = 2
     /\ state' \in Alone(Outcomes, GoodRound2)
     /\ Advance
GoodSpec == Init /\ good = 0 /\ [][GoodNext]_<<vars, good>>
=============================================================================
