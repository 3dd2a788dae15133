package dev.earshot.verifier.pipeline.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProofStagesTest {
    /** Keeps the size of its last mailbox. */
    static final class Crowd extends DecidingProcess<Integer, Integer> {
        int x;
        int heard;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = in.size();
            }
        }
    }

    @Tag("medium")
    @Test
    void a_sampled_run_that_spares_the_long_proofs_counts_also_where_the_store_has_other_claims() {
        Protocol<Crowd> protocol = Protocol.of(Crowd::new, spec -> {
            spec.invariant("not negative", g -> g.forAll(p -> p.heard >= 0));
            spec.step("few are heard", (before, after) -> after.forAll(p -> p.heard < 20));
        });
        Verifier verifier =
                new Verifier(Options.usual().validating(20), Progress.none(), Reader.create(), ProofStore.inMemory());
        assertThat(verifier.verify(protocol, Set.of("not negative")).exitCode()).isZero();

        Report.ClaimReport refuted = verifier.verify(protocol).claims().stream()
                .filter(claim -> claim.name().equals("few are heard"))
                .findFirst()
                .orElseThrow();

        assertThat(refuted.verdict()).isInstanceOf(Verdict.Refuted.class);
        assertThat(refuted.obligations())
                .singleElement()
                .extracting(Report.ObligationReport::verdict)
                .isInstanceOfSatisfying(
                        Verdict.Unknown.class,
                        open -> assertThat(open.why())
                                .isEqualTo("no proof was attempted, since a run breaks \"few are heard\""));
    }

    /** The events of a verification, in their order. */
    private static final class Events implements Progress {
        final List<String> all = new CopyOnWriteArrayList<>();

        @Override
        public void at(int done, int total, String task) {
            if (task.startsWith("small groups")) {
                all.add("bounded check");
            }
        }

        @Override
        public void stillOpen(String goal, Optional<Trace> step, Set<String> unrelated, String advice) {
            all.add((step.isPresent() ? "step: " : "no step: ") + goal);
        }

        @Override
        public void inferring() {
            all.add("inference");
        }

        @Override
        public void searchingLongRuns() {
            all.add("long searches");
        }

        Report of(Protocol<?> protocol, boolean infers) {
            return new Verifier(ToyBudget.options(), this, Reader.create())
                    .inferring(infers)
                    .verify(protocol);
        }
    }

    /** Two counters that stay equal, behind a guard against overflow. */
    static final class Twins extends DecidingProcess<Integer, Integer> {
        int left;
        int right;
        boolean differed;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Raise());
        }

        final class Raise extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                differed = left != right;
                if (left < Integer.MAX_VALUE && right < Integer.MAX_VALUE) {
                    left++;
                    right++;
                }
            }
        }
    }

    private static final Protocol<Twins> TOO_WEAK =
            Protocol.of(Twins::new, spec -> spec.invariant("never differed", g -> g.none(p -> p.differed)));

    @Tag("medium")
    @Test
    void a_step_against_a_stated_invariant_comes_before_inference_and_the_bounded_check() {
        Events events = new Events();

        assertThat(events.of(TOO_WEAK, true).exitCode()).isZero();
        assertThat(events.all).startsWith("step: \"never differed\" after round Raise", "inference", "bounded check");
    }

    @Tag("medium")
    @Test
    void the_proofs_beside_an_open_goal_get_their_bounded_check_last() {
        Events events = new Events();

        assertThat(events.of(TOO_WEAK, false).exitCode()).isEqualTo(2);
        assertThat(events.all)
                .startsWith("step: \"never differed\" after round Raise")
                .endsWith("bounded check");
    }

    @Tag("medium")
    @Test
    void a_goal_that_is_left_to_a_short_inference_shows_no_step() {
        Events events = new Events();

        assertThat(events.of(
                                Protocol.of(
                                        Twins::new,
                                        spec -> spec.property("never differed", g -> g.none(p -> p.differed))),
                                true)
                        .exitCode())
                .isZero();
        assertThat(events.all).containsOnly("inference", "bounded check");
    }

    @Tag("medium")
    @Test
    void a_goal_without_a_short_proof_or_a_small_counterexample_is_named_before_the_long_attempts() {
        Events events = new Events();

        events.of(Protocol.of(Crowd::new, spec -> spec.invariant("few", g -> g.count(p -> p.heard > 0) < 200)), false);

        assertThat(events.all).startsWith("no step: \"few\" after round Count");
    }

    @Tag("medium")
    @Test
    void a_run_takes_the_place_of_the_step() {
        Events events = new Events();

        assertThat(events.of(
                                Protocol.of(
                                        Twins::new, spec -> spec.invariant("small", g -> g.forAll(p -> p.left < 2))),
                                false)
                        .exitCode())
                .isEqualTo(1);
        assertThat(events.all).noneMatch(event -> event.contains("step"));
    }
}
