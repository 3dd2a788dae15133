package dev.earshot.verifier.refute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CulpritsTest {
    /** Counts whom it hears of; several claims of it are not true. */
    static final class Counter extends RoundProcess<Integer, Integer> {
        int heard;

        @Override
        protected void init(Integer input) {
            heard = 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Tell extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = in.size();
            }
        }

        static final class Claims implements Specification<Counter> {
            @Override
            public void specify(Spec<Counter> spec) {
                spec.invariant(
                        "three things",
                        g -> g.forAll(p -> p.heard >= 0 // the first line of a claim is not that of all it says
                                && p.heard <= p.n() // true
                                && (p.heard == 0 // true of some
                                        || p.heard < p.n() // false
                                                && p.heard + 1 < p.n() + 2)));
                spec.property(
                        "of two",
                        g -> g.forAll(p -> p.heard <= p.n()) // true
                                && g.forAll(p -> g.forAll(q -> p.heard == 0 || q.heard > 0)));
                spec.property(
                        "two at once",
                        g -> g.forAll(p -> p.heard >= 0 // the first line of a claim is not that of all it says
                                && p.heard != 2 // false
                                && p.heard < 2));
                spec.step("never fewer", (before, after) -> after.forAll(p -> p.heard >= before.at(p).heard));
                spec.property("as at the start", (start, now) -> now.forAll(p -> start.at(p).heard == p.heard));
                spec.property("of none", g -> g.none(p -> p.heard == 2));
            }
        }
    }

    private static final Protocol<Counter> PROTOCOL = Protocol.of(Counter::new);

    private static final RoundSystem READ =
            Reader.create().read(PROTOCOL).read().orElseThrow();

    private static Schedule schedule(HeardOfSets... rounds) {
        return new Schedule(Counter.class.getName(), Map.of(), List.of(0, 0), List.of(), List.of(), List.of(rounds));
    }

    /** The false parts of a claim of two processes in these rounds: text, line counted from that of the claim, bindings. */
    private static List<String> parts(String name, HeardOfSets... rounds) {
        Trace trace = Trace.execute(PROTOCOL, schedule(rounds), name);
        int stated = trace.violation().orElseThrow().where().getLineNumber();
        return new Culprits(READ)
                .of(trace).stream()
                        .map(part -> part.text() + " at +" + (part.where().line() - stated) + " " + part.bindings())
                        .toList();
    }

    private static HeardOfSets heard(PidSet p0, PidSet p1) {
        return HeardOfSets.of(p0, p1);
    }

    private static final PidSet NONE = PidSet.empty();
    private static final PidSet ONE = PidSet.of(Pid.of(1));
    private static final PidSet BOTH = PidSet.all(2);

    @Test
    void of_several_conditions_the_false_one_is_told_with_its_line_and_the_processes() {
        assertThat(parts("three things", heard(ONE, BOTH)))
                .containsExactly("heard(p) = 0 || heard(p) < n at +5 {p=p1}");
        assertThat(parts("of two", heard(ONE, ONE), heard(ONE, NONE)))
                .containsExactly("heard(p) = 0 || 0 < heard(q) at +3 {p=p0, q=p1}");
        assertThat(parts("of none", heard(ONE, BOTH))).containsExactly("heard(p) != 2 at +0 {p=p1}");
        // class files tell the lines of calls, not of every comparison of fields
        assertThat(parts("two at once", heard(ONE, BOTH)))
                .containsExactly("heard(p) != 2 at +2 {p=p1}", "heard(p) <= 1 at +2 {p=p1}");
    }

    @Test
    void across_a_round_and_from_the_start_states_are_those_of_the_moments() {
        assertThat(parts("never fewer", heard(BOTH, ONE), heard(BOTH, NONE)))
                .containsExactly("heard(p) <= heard'(p) at +0 {p=p1}");
        assertThat(parts("as at the start", heard(NONE, ONE))).containsExactly("heard0(p) = heard(p) at +0 {p=p1}");
    }

    @Test
    void where_the_claim_as_it_was_read_is_true_nothing_is_told() {
        Trace trace = Trace.execute(PROTOCOL, schedule(heard(ONE, BOTH)), "of none");
        Violation other = trace.violation().orElseThrow();
        Violation named = new Violation("of two", other.where(), other.round(), other.witnesses(), other.falsePart());

        assertThat(new Culprits(READ).of(trace.withViolation(Optional.of(named))))
                .isEmpty();
    }
}
