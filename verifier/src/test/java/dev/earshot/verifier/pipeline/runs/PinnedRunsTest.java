package dev.earshot.verifier.pipeline.runs;

import static java.util.stream.Collectors.joining;

import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Golden;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pins verdicts, sizes of runs and the limits of searches, on claims that need different rows of the table. */
class PinnedRunsTest {
    static final class Census extends RoundProcess<Boolean, Integer> {
        int heard;
        int streak;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Count extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                heard = in.size();
                streak = in.isEmpty() || streak >= 1000 ? 0 : streak + 1;
            }
        }
    }

    private static void pin(String name, Options options, Specification<Census> claims) {
        Report report = new Verifier(options.validating(10), Progress.none(), Reader.create())
                .verify(Protocol.of(Census::new, claims));

        Stream<String> verdicts = report.claims().stream()
                .map(claim -> claim.name() + ": " + claim.verdict().strength() + rounds(claim.verdict()));
        Stream<String> limits = report.notes().stream().filter(note -> note.startsWith("for "));
        Golden.assertSame(
                "runs/" + name + ".txt", Stream.concat(verdicts, limits).collect(joining("\n", "", "\n")));
    }

    private static String rounds(Verdict verdict) {
        Trace run = verdict instanceof Verdict.Refuted refuted
                ? refuted.trace()
                : verdict instanceof Verdict.Witnessed reached ? reached.trace() : null;
        return run == null ? "" : " rounds=" + run.schedule().rounds().size();
    }

    @Test
    void small_runs_are_explored() {
        pin("explored", ToyBudget.options(), spec -> {
            spec.property("alone", g -> g.forAll(p -> p.heard < 2));
            spec.property("brief", g -> g.forAll(p -> p.streak < 3));
            spec.reachable("twice", g -> g.exists(p -> p.streak == 2));
        });
    }

    @Test
    @Tag("medium")
    void good_rounds_stall_and_an_assumption_is_not_enforced() {
        pin("conditions", ToyBudget.options(), spec -> {
            spec.assume(PerRound.majority());
            spec.enforce("half", (p, heard) -> 2 * heard >= p.n());
            spec.termination("ends").when(PerRound.complete()).then("alone", g -> g.forAll(p -> p.heard == 1));
        });
    }

    @Test
    @Tag("heavy")
    void sampled_runs_are_minimised() {
        pin("sampled", Options.usual(), spec -> {
            spec.property("six", g -> g.forAll(p -> p.heard < 6));
            spec.property("six twice", g -> g.forAll(p -> p.heard < 6 || p.streak < 2));
            spec.property("long", g -> g.forAll(p -> p.streak < 7));
            spec.reachable("nine", g -> g.exists(p -> p.heard == 9));
        });
    }

    @Test
    @Tag("heavy")
    void the_solver_finds_runs_that_are_too_rare_to_be_sampled() {
        pin("solved", Options.usual(), spec -> spec.property("rare", g -> !isRare(g)));
        pin("reached", Options.usual(), spec -> spec.reachable("rare", g -> isRare(g)));
    }

    private static boolean isRare(Global<Census> g) {
        return g.n() == 7 && g.forAll(p -> p.heard == p.position() + 1);
    }

    @Test
    @Tag("heavy")
    void a_search_in_vain_says_how_far_it_came() {
        pin("vain", Options.usual(), spec -> spec.property("very long", g -> g.forAll(p -> p.streak < 900)));
        pin("behind", Options.usual(), spec -> {
            spec.invariant("silent", g -> g.forAll(p -> p.heard == 0));
            spec.property("at most all", g -> g.forAll(p -> p.heard <= g.n()));
        });
    }
}
