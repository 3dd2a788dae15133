package dev.earshot.verifier.pipeline.liveness;

import static dev.earshot.verifier.pipeline.liveness.CrashToleranceTest.liveness;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.junit.Earshot;
import dev.earshot.verifier.pipeline.liveness.LivenessCheck.Findings;
import dev.earshot.verifier.pipeline.liveness.LivenessCheck.SuspectRound;
import dev.earshot.verifier.pipeline.liveness.Polls.Poll;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.store.ProofStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A round gets a warning if, and only if, its {@code enough} can close it before it is good. */
@NullMarked
@Isolated
class EarlyClosingCheckTest {
    /** Spreads an alarm. Its good round is uniform, which a round that closes early is not. */
    abstract static class Alarm extends DecidingProcess<Boolean, Boolean> {
        boolean rings;

        abstract boolean closes(Mailbox<Boolean> in);

        @Override
        protected void init(Boolean input) {
            rings = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Spread());
        }

        final class Spread extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(rings);
            }

            @Override
            public boolean enough(Mailbox<Boolean> in) {
                return closes(in);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                rings = in.exists(it -> it);
            }
        }
    }

    static final class OnAlarm extends Alarm {
        @Override
        boolean closes(Mailbox<Boolean> in) {
            return in.exists(it -> it);
        }
    }

    static final class OnCalm extends Alarm {
        @Override
        boolean closes(Mailbox<Boolean> in) {
            return in.exists(it -> !it);
        }
    }

    private static <P extends Alarm> LivenessRequirements ofAlarm(Supplier<P> maker) {
        return liveness(Protocol.of(
                maker,
                spec -> spec.termination("all agree")
                        .when(PerRound.uniform())
                        .then("all ring or none", g -> g.forAll(p -> g.forAll(q -> p.rings == q.rings)))));
    }

    static Stream<Arguments> polls() {
        return Stream.of(
                arguments(Polls.of(Polls.Majority::new), List.of()),
                arguments(Polls.of(Polls.TwoThirds::new), List.of()),
                arguments(Polls.of(Polls.Late::new), List.of()),
                arguments(Polls.of(Polls.Hasty::new), List.of("Ask n=3")),
                arguments(Polls.of(Polls.OneShort::new), List.of("Ask n=2")),
                arguments(Polls.of(Polls.Deaf::new), List.of("Tell n=2")),
                arguments(Polls.of(Polls.Inheriting::new), List.of("Gather n=3")));
    }

    @Tag("medium")
    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("polls")
    void the_warnings_are_those_of_all_runs_of_small_groups(Protocol<? extends Poll> poll, List<String> expected) {
        List<String> missed = new ArrayList<>();
        for (int round = 0; round < poll.rounds().size(); round++) {
            String name = poll.roundName(round);
            BruteForceLiveness.smallestMiss(poll, round, 4).ifPresent(n -> missed.add(name + " n=" + n));
        }
        LivenessRequirements liveness = liveness(poll);

        assertThat(missed).isEqualTo(expected);
        assertThat(liveness.warnings()).map(it -> it.round() + " n=" + it.n()).isEqualTo(expected);
        assertThat(liveness.unchecked()).isEmpty();
    }

    @Tag("medium")
    @Test
    void a_round_that_is_not_good_may_still_reach_its_goal() {
        LivenessRequirements right = ofAlarm(OnAlarm::new);

        assertThat(right.warnings()).isEmpty();
        assertThat(right.unchecked()).isEmpty();
        assertThat(ofAlarm(OnCalm::new).warnings())
                .singleElement()
                .satisfies(
                        it -> assertThat(it.text())
                                .matches(
                                        "enough\\(\\) of round Spread can close it too early: with n=2 and no crash, .*"
                                                + "p(.) meets its progress condition on hearing \\{p\\1}; the round then misses \"uniform\", and \"all ring or none\" is false.*"));
    }

    @Tag("medium")
    @Test
    void good_rounds_without_a_claim_between_them_are_judged_by_their_goal() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(
                        OnCalm::new,
                        spec -> spec.termination("all agree")
                                .when(PerRound.uniform())
                                .then()
                                .when(PerRound.nonEmpty())
                                .then("all ring or none", g -> g.forAll(p -> g.forAll(q -> p.rings == q.rings)))));

        assertThat(LivenessRequirements.warningsOf(report))
                .singleElement()
                .satisfies(it -> assertThat(it.text())
                        .contains("misses \"uniform\", and \"all ring or none\" is false after the good rounds"));
    }

    @Tag("medium")
    @Test
    void a_round_does_not_close_before_what_is_enforced_holds() {
        LivenessRequirements liveness = liveness(Protocol.of(Polls.OneShort::new, spec -> {
            spec.assume(PerRound.nonEmpty());
            spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());
            Polls.terminates(spec);
        }));

        assertThat(liveness.warnings()).isEmpty();
        assertThat(liveness.unchecked()).isEmpty();
    }

    @Tag("medium")
    @Test
    void a_warning_is_at_the_line_of_enough_or_else_of_the_round() throws IOException {
        List<String> lines =
                Files.readAllLines(Path.of("src/test/java/dev/earshot/verifier/pipeline/liveness/Polls.java"));
        LivenessRequirements.Warning own = liveness(Polls.hasty()).warnings().get(0);
        LivenessRequirements.Warning inherited =
                liveness(Polls.of(Polls.Inheriting::new)).warnings().get(0);

        assertThat(lines.get(own.where().line() - 1)).contains("closesAsk(in)");
        assertThat(lines.get(inherited.where().line() - 1)).contains("ready = ");
        assertThat(inherited.text())
                .startsWith("enough() of round Gather, inherited from ToCoordinator, can close")
                .contains("; override enough(), and make it true only");
    }

    @Test
    void what_cannot_be_read_leaves_the_claim_unproved_and_is_not_passed_as_checked() {
        Report report = ToyBudget.verifier().verify(Polls.of(Polls.Unreadable::new));

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(report.details().liveness()).isEmpty();
    }

    @Tag("medium")
    @Test
    void what_fails_only_in_large_groups_is_said_to_be_unchecked() {
        LivenessRequirements liveness = liveness(Polls.hastyAmongMany());

        assertThat(liveness.warnings()).isEmpty();
        assertThat(liveness.unchecked())
                .singleElement()
                .asString()
                .startsWith("enough() of round Ask (Polls.java:")
                .endsWith("neither a proof nor a small case was found within the budget");
    }

    @Tag("medium")
    @Test
    void the_findings_are_stored_and_are_the_same_with_the_cache(@TempDir Path folder) throws IOException {
        Verifier verifier = new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.in(folder));
        Report patient = verifier.verify(Polls.patient());
        Report cold = verifier.verify(Polls.hasty());
        Report warm = verifier.verify(Polls.hasty());

        assertThat(LivenessRequirements.warningsOf(patient)).isEmpty();
        assertThat(cold.details().liveness()).containsExactly(liveness(Polls.hasty()));
        assertThat(warm.details().liveness()).isEqualTo(cold.details().liveness());
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile))
                    .anySatisfy(file -> assertThat(file).content().contains("meets its progress condition on hearing"));
        }
    }

    @Test
    void stored_findings_are_read_back() {
        Findings findings = new Findings(
                new CrashTolerance(Optional.of("none"), List.of("coord(0) is live"), Optional.empty(), "a sentence"),
                List.of(
                        new SuspectRound(0, Optional.empty()),
                        new SuspectRound(1, Optional.of(new EarlyClosingExample(3, "a case")))));
        ProofStore store = ProofStore.inMemory();

        new TaskResultCache(store, () -> false).of(Findings.class, List::of).keep(findings);

        assertThat(new TaskResultCache(store, () -> false)
                        .of(Findings.class, List::of)
                        .find())
                .contains(findings);
    }

    @Tag("medium")
    @Test
    void a_test_prints_the_warning_and_passes() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream usual = System.err;
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            Earshot.verify(any -> ToyBudget.verifier().verify(Polls.hasty()), Polls.Hasty::new)
                    .assertProved();
        } finally {
            System.setErr(usual);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("warning: Polls.java:", "enough() of round Ask can close it too early: with n=3");
    }
}
