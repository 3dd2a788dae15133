package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.ite;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.stream.IntStream;

/** The usual arguments about quorums. Each is valid as it stands, and false once its threshold is lower by one. */
enum QuorumArguments {
    TWO_MAJORITIES_MEET {
        @Override
        Sequent weakerBy(Term k) {
            return of(exists(Q, and(a(Q), b(Q))), isMajority(a(Q), k), isMajority(b(Q), k));
        }
    },
    A_SET_HAS_A_LARGEST_MEMBER {
        @Override
        Sequent weakerBy(Term k) {
            Term isLargest = forAll(Q, implies(a(Q), le(field("major", Sort.INT, Q), field("major", Sort.INT, P))));
            return of(exists(P, and(a(P), isLargest)), lt(integer(0), add(count(Q, a(Q)), k)));
        }
    },
    A_SET_HAS_A_SMALLEST_MEMBER_BY_TWO_KEYS {
        @Override
        Sequent weakerBy(Term k) {
            Term ofP = field("major", Sort.INT, P);
            Term ofQ = field("major", Sort.INT, Q);
            Term precedes = or(
                    lt(ofQ, ofP),
                    and(eq(ofQ, ofP), lt(field("minor", Sort.INT, Q), add(field("minor", Sort.INT, P), k))));
            return of(exists(P, and(a(P), not(exists(Q, and(a(Q), precedes))))), a(LEADER));
        }
    },
    FEWER_THAN_A_THIRD_STAND_BEFORE_A_QUOTIENT {
        @Override
        Sequent weakerBy(Term k) {
            Term bound = Terms.div(add(n(), integer(-1), k), integer(3));
            return of(
                    lt(mul(3, count(Q, a(Q))), n()), forAll(Q, implies(a(Q), lt(apply(Function.POSITION, Q), bound))));
        }
    },
    A_BALLOT_THAT_GROWS_BY_N_KEEPS_ITS_OWNER {
        @Override
        Sequent weakerBy(Term k) {
            Term ballot = field("major", Sort.INT, LEADER);
            return of(
                    eq(apply(Function.IN_TURN, sub(add(ballot, n()), k)), LEADER),
                    eq(apply(Function.IN_TURN, ballot), LEADER));
        }
    },
    ALL_WHO_ARE_HEARD_BUT_THE_LEADER_ACKNOWLEDGE {
        @Override
        Sequent weakerBy(Term k) {
            Term acknowledgements = count(Q, and(heard(LEADER, Q), a(Q), not(eq(Q, LEADER))));
            return of(
                    lt(n(), mul(2, add(acknowledgements, integer(1)))),
                    isMajority(heard(LEADER, Q), k),
                    forAll(Q, a(Q)));
        }
    },
    THREE_SETS_MEET {
        @Override
        Sequent weakerBy(Term k) {
            Term total = add(count(Q, a(Q)), count(Q, b(Q)), count(Q, heard(LEADER, Q)), k);
            return of(exists(Q, and(a(Q), b(Q), heard(LEADER, Q))), lt(mul(2, n()), total));
        }
    },
    QUORUMS_MEET_IN_AN_HONEST_PROCESS {
        @Override
        Sequent weakerBy(Term k) {
            return of(
                    exists(Q, and(a(Q), b(Q), not(isFirst(Q)))),
                    le(integer(0), F),
                    lt(mul(3, F), add(n(), k)),
                    le(sub(n(), F), count(Q, a(Q))),
                    le(sub(n(), F), count(Q, b(Q))));
        }
    },
    MAJORITIES_OF_A_SUBGROUP_MEET {
        @Override
        Sequent weakerBy(Term k) {
            return of(
                    exists(Q, and(a(Q), b(Q))),
                    lt(F, add(mul(2, count(Q, and(isFirst(Q), a(Q)))), k)),
                    lt(F, add(mul(2, count(Q, and(isFirst(Q), b(Q)))), k)),
                    lt(integer(0), F));
        }
    },
    THE_LEADER_COUNTS_ITSELF {
        @Override
        Sequent weakerBy(Term k) {
            return of(
                    exists(Q, and(b(Q), or(a(Q), eq(Q, LEADER)))),
                    le(n(), add(count(Q, and(a(Q), not(eq(Q, LEADER)))), count(Q, b(Q)), k)));
        }
    },
    MAJORITIES_MEET_IF_ONE_MEMBER_JOINS {
        @Override
        Sequent weakerBy(Term k) {
            return majoritiesMeet(k, or(isMember(Q), eq(Q, LEADER)));
        }
    },
    MAJORITIES_MEET_IF_ONE_MEMBER_LEAVES {
        @Override
        Sequent weakerBy(Term k) {
            return majoritiesMeet(k, and(isMember(Q), not(eq(Q, LEADER))));
        }
    },
    A_SET_KEEPS_ITS_SIZE_IF_A_MEMBER_IS_REPLACED {
        @Override
        Sequent weakerBy(Term k) {
            Term successor = field("vote", Sort.PID, LEADER);
            Term replaced = or(and(isMember(Q), not(eq(Q, LEADER))), eq(Q, successor));
            return of(le(add(count(Q, replaced), k), count(Q, isMember(Q))), isMember(LEADER));
        }
    },
    THE_LAST_MEMBER_OF_A_MAJORITY_HAS_IT_BEFORE_IT {
        @Override
        Sequent weakerBy(Term k) {
            Term isBehindMajority = isMajority(le(ts(P), ts(Q)), integer(0));
            return of(exists(P, and(a(P), isBehindMajority)), isMajority(a(Q), k));
        }
    },
    SO_HAS_THE_LAST_MEMBER_BY_TWO_KEYS {
        @Override
        Sequent weakerBy(Term k) {
            Term ofP = field("major", Sort.INT, P);
            Term ofQ = field("major", Sort.INT, Q);
            Term precedes =
                    or(lt(ofQ, ofP), and(eq(ofQ, ofP), le(field("minor", Sort.INT, Q), field("minor", Sort.INT, P))));
            return of(exists(P, and(a(P), isMajority(precedes, integer(0)))), isMajority(a(Q), k));
        }
    },
    A_FULL_SET_HAS_THE_FIRST_PROCESS {
        @Override
        Sequent weakerBy(Term k) {
            Term first = apply(Function.IN_TURN, integer(0));
            return of(and(a(first), lt(apply(Function.POSITION, first), n())), le(n(), add(count(Q, a(Q)), k)));
        }
    },
    AT_MOST_ONE_HAS_A_MAJORITY {
        @Override
        Sequent weakerBy(Term k) {
            return of(
                    le(count(P, a(P)), integer(1)),
                    forAll(P, implies(a(P), isMajority(eq(field("vote", Sort.PID, Q), P), k))));
        }
    },
    TWO_LEADERS_ARE_THE_SAME {
        @Override
        Sequent weakerBy(Term k) {
            return of(
                    forAll(List.of(P, Q), implies(and(a(P), a(Q)), eq(x(P), x(Q)))),
                    le(count(P, a(P)), add(integer(1), k)));
        }
    },
    A_COUNT_AS_LARGE_AS_THE_MAILBOX_HAS_EACH_MESSAGE {
        @Override
        Sequent weakerBy(Term k) {
            return of(
                    forAll(P, implies(heard(LEADER, P), a(P))),
                    le(count(Q, heard(LEADER, Q)), add(count(Q, and(heard(LEADER, Q), a(Q))), k)));
        }
    },
    A_COUNT_IS_AT_MOST_N {
        @Override
        Sequent weakerBy(Term k) {
            return of(le(add(count(Q, a(Q)), k), n()));
        }
    },
    THE_LATEST_VOTE_OF_A_QUORUM_IS_LOCKED {
        @Override
        Sequent weakerBy(Term k) {
            return paxos(k, forAll(P, or(eq(x(P), DECIDED), le(F, count(Q, lt(ts(P), ts(Q)))))));
        }
    },
    SO_IT_IS_IF_THE_LOCK_COUNTS_WHO_KNOWS {
        @Override
        Sequent weakerBy(Term k) {
            return paxos(k, le(F, count(Q, forAll(P, or(lt(ts(P), ts(Q)), eq(DECIDED, x(P)))))));
        }
    },
    ALL_WHO_HEAR_THE_SAME_COUNT_THE_SAME {
        @Override
        Sequent weakerBy(Term k) {
            Var r = Var.fresh("r", Sort.PID);
            return of(
                    forAll(P, lt(F, count(Q, and(heard(P, Q), a(Q))))),
                    forAll(List.of(P, r, Q), eq(heard(P, Q), heard(r, Q))),
                    lt(F, add(count(Q, and(heard(LEADER, Q), a(Q))), k)));
        }
    },
    WHO_HEARS_ALL_COUNTS_ALL {
        @Override
        Sequent weakerBy(Term k) {
            return of(
                    forAll(P, lt(F, count(Q, and(heard(P, Q), a(Q))))),
                    forAll(P, eq(count(Q, heard(P, Q)), n())),
                    lt(F, add(count(Q, a(Q)), k)));
        }
    };

    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Sort V = new Sort.Values("V");
    private static final Term F = apply(Function.of("f", List.of(), Sort.INT, Role.PARAMETER));
    private static final Term LEADER = apply(Function.of("leader", List.of(), Sort.PID, Role.ENVIRONMENT));
    private static final Term DECIDED = apply(Function.of("decided", List.of(), V, Role.STATE));

    abstract Sequent weakerBy(Term k);

    Sequent valid() {
        return weakerBy(integer(0));
    }

    Sequent oneTooWeak() {
        return weakerBy(integer(1));
    }

    /** Hypotheses are labelled with their numbers. */
    static Sequent of(Term goal, Term... hypotheses) {
        List<Labelled> given = IntStream.range(0, hypotheses.length)
                .mapToObj(i -> new Labelled("given " + i, hypotheses[i]))
                .toList();
        return new Sequent("quorums", given, new Labelled("goal", goal));
    }

    /** A round in which whoever hears more than n - f picks the latest vote. Its last hypothesis is needless. */
    private static Sequent paxos(Term k, Term lock) {
        Term best = apply(Function.of("best", List.of(Sort.PID), Sort.PID, Role.OPERATOR), P);
        Term pick = apply(Function.of("pick'", List.of(Sort.PID), V, Role.STATE_PRIMED), P);
        Term isQuorum = lt(n(), add(count(Q, heard(P, Q)), F, k));
        return of(
                forAll(P, eq(pick, DECIDED)),
                lock,
                forAll(List.of(P, Q), implies(heard(P, Q), le(ts(Q), ts(best)))),
                forAll(P, eq(pick, ite(isQuorum, x(best), DECIDED))),
                forAll(P, exists(Q, and(a(Q), eq(x(Q), x(P))))));
    }

    /** A majority of the members has a process in common with a majority of the next members. */
    private static Sequent majoritiesMeet(Term k, Term isNextMember) {
        return of(
                exists(Q, and(a(Q), b(Q))),
                lt(count(Q, isMember(Q)), mul(2, count(Q, and(isMember(Q), a(Q))))),
                lt(count(Q, isNextMember), add(mul(2, count(Q, and(isNextMember, b(Q)))), k)));
    }

    private static Term isMember(Term p) {
        return field("member", Sort.BOOL, p);
    }

    private static Term isMajority(Term member, Term k) {
        return lt(n(), add(mul(2, count(Q, member)), k));
    }

    private static Term isFirst(Term p) {
        return lt(apply(Function.POSITION, p), F);
    }

    private static Term heard(Term p, Term q) {
        return apply(Function.of("ho", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.HEARD), p, q);
    }

    private static Term a(Term p) {
        return field("a", Sort.BOOL, p);
    }

    private static Term b(Term p) {
        return field("b", Sort.BOOL, p);
    }

    private static Term x(Term p) {
        return field("x", V, p);
    }

    private static Term ts(Term p) {
        return field("ts", Sort.INT, p);
    }

    private static Term field(String name, Sort sort, Term p) {
        return apply(Function.of(name, List.of(Sort.PID), sort, Role.STATE), p);
    }
}
