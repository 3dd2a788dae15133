package dev.earshot.verifier.pipeline.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.drafts.QueuedValues;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FailedInferenceTest {
    private static final String ADVICE =
            "inference found no invariants for the open goal, and it has no lemmas about the"
                    + " contents of pending; if the proof depends on that state, all invariants about it must be stated";

    private static final class Told implements Progress {
        final List<String> events = new ArrayList<>();

        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void gaveUp(String goal, Optional<Trace> step, Set<String> unrelated, String advice) {
            events.addAll(List.of(goal, step.isPresent() ? "a step" : "no step", advice));
        }

        @Override
        public void searchingLongRuns() {
            events.add("long searches");
        }
    }

    @Tag("medium")
    @Test
    void the_open_goal_comes_before_the_long_searches() {
        Told told = new Told();

        Report last = new Verifier(ToyBudget.options(), told, Reader.create())
                .inferring(true)
                .verify(Protocol.of(QueuedValues.class, Map.of()));

        assertThat(told.events).containsExactly("\"validity\" after round Serve", "a step", ADVICE, "long searches");
        assertThat(verdicts(last)).contains("PROVED for all n");
        assertThat(last.notes()).contains(ADVICE);
    }

    /** Expires after more rounds than any search for runs has. */
    static final class Lease extends RoundProcess<Boolean, Boolean> {
        int ticks;
        boolean expired;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tick());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Tick extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (ticks < 5_000_000) {
                    ticks++;
                } else {
                    expired = true;
                }
            }
        }
    }

    @Tag("medium")
    @Test
    void a_goal_that_only_a_counter_at_its_limit_breaks_has_a_step() {
        Told told = new Told();

        new Verifier(ToyBudget.options(), told, Reader.create())
                .inferring(true)
                .verify(Protocol.of(Lease::new, spec -> spec.property("never expired", g -> g.none(p -> p.expired))));

        assertThat(told.events).startsWith("\"never expired\" after round Tick", "a step");
    }

    @Tag("medium")
    @Test
    void the_long_attempts_that_have_waited_for_inference_are_made_after_it() {
        Options toy = ToyBudget.options();
        // this tier has no short strategy
        Settings onlyLong = new Settings(
                List.of(new Settings.Attempt(Tier.EAGER, Effort.USUAL, 0)),
                toy.proving().finite(),
                1,
                3,
                3);
        Options options = new Options(
                onlyLong,
                toy.running(),
                toy.runningInAll(),
                toy.runningTogether(),
                toy.largestRun(),
                toy.phases(),
                toy.validationCases(),
                toy.validationSeed(),
                toy.states(),
                toy.threads(),
                toy.quick());
        Told told = new Told();

        Report report = new Verifier(options, told, Reader.create())
                .inferring(true)
                .verify(Protocol.of(Lease::new, spec -> {
                    spec.property("never expired", g -> g.none(p -> p.expired));
                    spec.step("time passes", (before, after) -> after.forAll(p -> p.ticks >= before.at(p).ticks));
                }));

        assertThat(told.events).startsWith("\"never expired\" after round Tick");
        assertThat(report.claims())
                .filteredOn(claim -> !claim.verdict().isGood())
                .extracting(Report.ClaimReport::name)
                .containsExactly("never expired");
    }

    private static List<String> verdicts(Report report) {
        return report.claims().stream().map(it -> it.verdict().strength()).toList();
    }
}
