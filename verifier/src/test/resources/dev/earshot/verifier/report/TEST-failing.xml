<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="earshot" tests="5" failures="1" errors="3" time="3.120">
  <testsuite name="dev.earshot.specs.toy.ToyOneThirdRule" tests="5" failures="1" errors="3" skipped="0" time="3.120">
    <properties>
      <property name="classes" value="7da0b55c2f817da0b55c2f817da0b55c2f817da0b55c2f817da0b55c2f817da0"></property>
      <property name="earshot" value="0.1.0"></property>
      <property name="z3" value="4.14.1"></property>
      <property name="java" value="17.0.15"></property>
      <property name="budget" value="3,000,000 rlimit per leaf"></property>
    </properties>
    <testcase classname="dev.earshot.specs.toy.ToyOneThirdRule" name="agreement" time="2.200">
      <failure message="REFUTED n=3 (ToyOneThirdRule.java:83)" type="refuted">
REFUTED  HalfRule.agreement   n=3, 2 rounds, executed
  false of p0 (x=0 decided=true decision=0) and p1 (x=1 decided=true decision=1)   Samples.java:46
  round  | p0                                 | p1                                 | p2
  init   | x=1                                | x=1                                | x=0
  1 Vote | sends 1 to all                     | sends 1 to all                     | sends 0 to all
         | got p0 p2; lost p1; x=0            | got p0 p1; lost p2                 | lost all
         |                                    | decided=true decision=1; outputs 1 |
  2 Vote | sends 0 to all                     | sends 1 to all                     | sends 0 to all
         | got p0 p2; lost p1                 | lost all                           | lost all
         | decided=true decision=0; outputs 0 |                                    |
</failure>
      <system-out>REFUTED n=3   property   ToyOneThirdRule.java:83
UNKNOWN   follows from the invariants   ToyOneThirdRule.java:83   6,000,000 rlimit   2.20 s   the invariants do not imply it
</system-out>
    </testcase>
    <testcase classname="dev.earshot.specs.toy.ToyOneThirdRule" name="all decide" time="0.000">
      <error message="VACUOUS (ToyOneThirdRule.java:87)" type="vacuous">
VACUOUS  HalfRule.all decide   ToyOneThirdRule.java:87
  why: no heard-of sets satisfy &quot;all hear the same&quot; and &quot;nobody hears anybody&quot;
</error>
      <system-out>VACUOUS   termination   ToyOneThirdRule.java:87, if all hear the same and nobody hears anybody

</system-out>
    </testcase>
    <testcase classname="dev.earshot.specs.toy.ToyOneThirdRule" name="a decision has two thirds behind it" time="1.989">
      <error message="NOT INDUCTIVE n=3 (ToyOneThirdRule.java:76)" type="not_inductive">
NOT INDUCTIVE  HalfRule.a decision has two thirds behind it   n=3, 1 round, executed
  the first state satisfies the invariants; it may be unreachable
  false of p1 (x=1 decided=true decision=1)   ToyOneThirdRule.java:75
    spec.invariant(
            &quot;a decision has two thirds behind it&quot;,
            g -&gt; g.none(p -&gt; p.decided)
                    || g.existsValue(
                            p -&gt; p.x,
                            v -&gt; 3 * g.count(p -&gt; p.x.equals(v)) &gt; 2 * g.n()
                                    &amp;&amp; g.forAll(p -&gt; !p.decided || p.decision.equals(v))));
  false part, for p=p1: decided(p) =&gt; x(p) = decision(p)   ToyOneThirdRule.java:91
  round   | p0                      | p1                                 | p2
  phase 4 | x=1                     | x=1                                | x=0
  5 Vote  | sends 1 to all          | sends 1 to all                     | sends 0 to all
          | got p0 p2; lost p1; x=0 | got p0 p1; lost p2                 | lost all
          |                         | decided=true decision=1; outputs 1 |
  next: an invariant is missing
</error>
      <system-out>NOT INDUCTIVE n=3   invariant   ToyOneThirdRule.java:76
PROVED for all n with: 0 &lt;= f &lt; n   holds initially   ToyOneThirdRule.java:76         812 rlimit     9 ms
NOT INDUCTIVE n=3                   Vote keeps it     ToyOneThirdRule.java:57   3,000,000 rlimit   1.98 s
</system-out>
    </testcase>
    <testcase classname="dev.earshot.specs.toy.ToyOneThirdRule" name="validity" time="0.990">
      <error message="UNKNOWN, holds for n=2..4 with integers -1..3 and near 500 (ToyOneThirdRule.java:84)" type="unknown">
UNKNOWN  HalfRule.validity   ToyOneThirdRule.java:84
  why: the budget of 3,000,000 rlimit is used up
  it holds for n=2..4 with integers -1..3 and near 500 and at most 3 values of a type, which proves nothing for larger groups
  what could not be proved:
    x(p) = x0(q)
    |- x'(p) = x0(q)
</error>
      <system-out>UNKNOWN, holds for n=2..4 with integers -1..3 and near 500   property   ToyOneThirdRule.java:84
UNKNOWN, holds for n=2..4 with integers -1..3 and near 500   Vote keeps it   ToyOneThirdRule.java:57   3,000,000 rlimit   990 ms
</system-out>
    </testcase>
    <testcase classname="dev.earshot.specs.toy.ToyOneThirdRule" name="irrevocability" time="0.044">
      <system-out>PROVED for all n with: 0 &lt;= f &lt; n   step   ToyOneThirdRule.java:85
PROVED for all n with: 0 &lt;= f &lt; n   Vote keeps decisions   ToyOneThirdRule.java:57   48,000 rlimit   44 ms
</system-out>
    </testcase>
  </testsuite>
</testsuites>
