------------------------------ MODULE HeardOf ------------------------------
(* What all algorithms that Earshot exports share. A step is a whole round, *)
(* in which each process p computes its next state from what it hears.      *)
(*                                                                          *)
(* HO stands for what one process hears: the set of the senders, or a       *)
(* member of AlteredHO if messages may be altered. Out(p, HO) is the set of *)
(* the next states of p, and Allowed(p) that of its possible HO.            *)
EXTENDS Integers, FiniteSets, TLC
CONSTANTS
  N,       \* the number of processes
  None,    \* an empty Optional
  Null     \* null
ASSUME N \in Nat \ {0}
Proc == 0 .. N - 1

\* The functions that choose one element of choices[k] for each k.
Product(choices) ==
  LET RECURSIVE Over(_)
      Over(S) == IF S = {} THEN {<<>>}
                 ELSE LET k == CHOOSE i \in S : TRUE
                      IN  {(k :> c) @@ rest : c \in choices[k], rest \in Over(S \ {k})}
  IN  Over(DOMAIN choices)

(* Altered messages ------------------------------------------------------ *)
\* The messages of the safe senders arrive as they were sent, the others not.
AlteredHO ==
  UNION {{[heard |-> H, safe |-> S] : S \in SUBSET H} : H \in SUBSET Proc}
Heard(HO) == HO
Safe(HO) == HO.safe
Honest(HO) == Proc \ (HO.heard \ HO.safe)

\* What may arrive from the senders in rcvd. Nobody forges a message.
Arrivals(HO, rcvd, Sent(_), Messages) ==
  IF HO.heard \ rcvd \subseteq HO.safe
  THEN Product([q \in rcvd |-> IF q \in HO.safe THEN {Sent(q)} ELSE Messages \ {Sent(q)}])
  ELSE {}

(* The steps of a round -------------------------------------------------- *)
\* The next states, if what a process hears does not depend on the others.
Alone(Out(_, _), Allowed(_)) ==
  Product([p \in Proc |-> UNION {Out(p, HO) : HO \in Allowed(p)}])

\* Those whom all have among their Senders, which is Heard, Safe or Honest.
Kernel(HOs, Senders(_)) == {q \in Proc : \A p \in Proc : q \in Senders(HOs[p])}

\* The next states with their kernels, if Joint holds of what all hear.
Together(Out(_, _), Allowed(_), Senders(_), Joint(_)) ==
  LET all == TLCEval({HOs \in Product([p \in Proc |-> Allowed(p)]) : Joint(HOs)})
      out == TLCEval([p \in Proc |-> TLCEval([HO \in {HOs[p] : HOs \in all} |-> Out(p, HO)])])
  IN  UNION {[state : Product([p \in Proc |-> out[p][HOs[p]]]), kernel : {Kernel(HOs, Senders)}]
             : HOs \in all}

\* The same for Joint(HOs) == Enough(Kernel(HOs, Senders)), one process at a
\* time, so that TLC need not list all HOs.
ByKernel(Out(_, _), Allowed(_), Senders(_), Enough(_)) ==
  LET kernels == TLCEval({K \in SUBSET Proc : Enough(K)})
      Covers(S) == \E K \in kernels : K \subseteq S
      Own(p) == UNION {[state : Out(p, HO), kernel : {Senders(HO)}]
                       : HO \in {H \in Allowed(p) : Covers(Senders(H))}}
      RECURSIVE From(_)
      From(p) == IF p = N THEN {[state |-> <<>>, kernel |-> Proc]}
                 ELSE {step \in {[state |-> (p :> a.state) @@ b.state, kernel |-> a.kernel \cap b.kernel]
                                 : a \in Own(p), b \in From(p + 1)} : Covers(step.kernel)}
  IN  {step \in From(0) : step.kernel \in kernels}

(* What Java code uses --------------------------------------------------- *)
Min(S) == CHOOSE a \in S : \A b \in S : a <= b
Max(S) == CHOOSE a \in S : \A b \in S : a >= b
Best(S, Key(_)) == {q \in S : \A r \in S : Key(r) <= Key(q)}
SmallestMostOften(S, Key(_)) ==
  Min(Best({Key(q) : q \in S}, LAMBDA v : Cardinality({q \in S : Key(q) = v})))
KthSmallest(k, S, Key(_)) ==
  Min({Key(q) : q \in {r \in S : Cardinality({u \in S : Key(u) <= Key(r)}) >= k}})
AnyOf(S) == IF S = {} THEN {Null} ELSE S    \* a choice that the code may not need
Ordinal(x, order) == CHOOSE i \in DOMAIN order : order[i] = x
Size(list) == Cardinality(DOMAIN list)      \* a list is indexed from 0
Indices(lengths) == {0 .. length - 1 : length \in lengths}
Functions(domains, S) == UNION {[D -> S] : D \in domains}
MapOf(pairs) == [k \in {e[1] : e \in pairs} |-> (CHOOSE e \in pairs : e[1] = k)[2]]
InTurn(k) == k % N
Div(a, b) == IF a >= 0 THEN a \div b ELSE -((-a) \div b)    \* rounds to zero
=============================================================================
