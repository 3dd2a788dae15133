package dev.earshot.verifier.prove.reduction.normal;

import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.MailboxOperator.Kind;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Of all ways to combine some filters, tallies and keys, only those are restated whose result stays in random groups. */
class PluralityRecogniserTest {
    private static final int GROUPS = 150;
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Var R = Var.fresh("r", Sort.PID);
    private static final Function HEARD = Function.of("heard", List.of(Sort.PID), Sort.BOOL, Role.STATE);
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function TS = Function.of("ts", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function BEST = Function.of("best", List.of(Sort.PID), Sort.PID, Role.OPERATOR);
    private static final Function MOST = Function.of("most", List.of(Sort.PID), Sort.INT, Role.OPERATOR);
    private static final Function MIN = Function.of("min", List.of(Sort.PID), Sort.INT, Role.OPERATOR);

    private static final Term ALL = apply(HEARD, Q);
    private static final Term RECENT = and(ALL, eq(integer(1), apply(TS, Q)));
    private static final Term SAME_X = eq(apply(X, Q), apply(X, R));
    private static final Term SAME_VOTE = and(SAME_X, eq(apply(TS, R), apply(TS, Q)));

    /** The smallest key among the voters whose tally is the highest among the rivals. */
    private record Election(Term voters, Term rivals, Term counted, Term alike, Term key, Kind kind) {
        Term tally() {
            return count(R, and(Rewriting.substitute(counted, Q, R), alike));
        }

        MailboxOperator largest() {
            return new MailboxOperator(kind, kind == Kind.ARG_MAX ? BEST : MOST, List.of(P), Q, rivals, tally());
        }

        MailboxOperator smallest() {
            Term highest = kind == Kind.ARG_MAX ? Rewriting.substitute(tally(), Q, apply(BEST, P)) : apply(MOST, P);
            return new MailboxOperator(Kind.MIN, MIN, List.of(P), Q, and(voters, eq(highest, tally())), key);
        }

        boolean isRestated() {
            MailboxOperator restated = PluralityRecogniser.restated(smallest(), List.of(largest(), smallest()));
            return restated.kind() == Kind.SMALLEST_MOST_OFTEN
                    && restated.member().equals(voters)
                    && restated.key().equals(key);
        }

        boolean isPlurality(Structure group) {
            List<Long> votes = values(key, voters, group);
            List<Long> tallies = values(tally(), rivals, group);
            List<Long> leading = tallies.isEmpty()
                    ? List.of()
                    : values(
                            key,
                            and(
                                    voters,
                                    eq(
                                            tally(),
                                            integer(
                                                    kind == Kind.MIN
                                                            ? Collections.min(tallies)
                                                            : Collections.max(tallies)))),
                            group);
            return leading.stream()
                    .min(Comparator.naturalOrder())
                    .equals(votes.stream()
                            .sorted()
                            .min(Comparator.comparing(vote -> -Collections.frequency(votes, vote))));
        }
    }

    private static List<Long> values(Term key, Term member, Structure group) {
        return IntStream.range(0, group.n())
                .mapToObj(q -> Map.<Var, Value>of(Q, new Value.Process(q)))
                .filter(q -> Evaluator.evaluate(member, group, q).equals(new Value.Truth(true)))
                .map(q -> ((Value.Int) Evaluator.evaluate(key, group, q)).value())
                .toList();
    }

    private static Structure group(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Structure.Builder group = Structure.of(6);
        for (int q = 0; q < 6; q++) {
            List<Value> process = List.of(new Value.Process(q));
            group.set(HEARD, process, new Value.Truth(random.nextInt(5) > 0))
                    .set(X, process, new Value.Int(random.nextInt(3)))
                    .set(TS, process, new Value.Int(random.nextInt(2)));
        }
        return group.build();
    }

    private static List<Election> elections() {
        List<Election> all = new ArrayList<>();
        for (int bits = 0; bits < 32; bits++) {
            for (Kind kind : List.of(Kind.ARG_MAX, Kind.MAX, Kind.MIN)) {
                all.add(new Election(
                        (bits & 1) == 0 ? ALL : RECENT,
                        (bits & 2) == 0 ? ALL : RECENT,
                        (bits & 4) == 0 ? ALL : RECENT,
                        (bits & 8) == 0 ? SAME_X : SAME_VOTE,
                        apply((bits & 16) == 0 ? X : TS, Q),
                        kind));
            }
        }
        return all;
    }

    @Test
    void what_is_restated_is_the_most_frequent_value_and_most_near_misses_are_not() {
        List<Structure> groups = IntStream.range(0, GROUPS)
                .mapToObj(PluralityRecogniserTest::group)
                .toList();
        List<Election> wrong = elections().stream()
                .filter(election -> !groups.stream().allMatch(election::isPlurality))
                .toList();

        assertThat(wrong).hasSizeGreaterThan(elections().size() / 2).noneMatch(Election::isRestated);
    }

    @Test
    void the_tally_may_compare_whole_votes_only_if_the_voters_have_one_timestamp() {
        for (Kind kind : List.of(Kind.ARG_MAX, Kind.MAX)) {
            assertThat(new Election(ALL, ALL, ALL, SAME_X, apply(X, Q), kind).isRestated())
                    .isTrue();
            assertThat(new Election(RECENT, RECENT, RECENT, SAME_VOTE, apply(X, Q), kind).isRestated())
                    .isTrue();
            assertThat(new Election(ALL, ALL, ALL, SAME_VOTE, apply(X, Q), kind).isRestated())
                    .isFalse();
        }
    }
}
