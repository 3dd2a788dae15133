package dev.earshot.verifier.prove.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.classes.ReachableCode;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.prove.cache.EditedSource.Edit;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.store.ForgetfulStores;
import dev.earshot.verifier.store.ProofStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A verification that takes results from the store reports what a fresh one reports. */
class IncrementalTest {
    private static final Effort EFFORT = new Effort(300_000, 600_000);

    @TempDir
    Path folder;

    /** A version of the protocol, and what a verification without a store says of it. */
    private record Version(EditedSource source, Protocol<?> protocol, Report fresh) {}

    private static Report verify(Protocol<?> protocol, ProofStore store, int threads) {
        Settings.Attempt first = Settings.USUAL.attempts().get(0);
        Settings proving = new Settings(List.of(new Settings.Attempt(first.tier(), EFFORT, 0)), EFFORT, 1, 2, 3);
        Options options = new Options(proving, EFFORT, 600_000, 600_000, 3, 2, 60, 1, 30, threads, false);
        return new Verifier(options, Progress.none(), Reader.create(), store).verify(protocol);
    }

    /** All of a report but times, efforts, and what is cached. */
    private static List<Object> content(Report report) {
        List<Object> content = new ArrayList<>(List.of(
                report.refusals(),
                report.rounds(),
                report.relations(),
                report.notes(),
                report.validation(),
                report.explored(),
                report.environment()));
        for (Report.ClaimReport claim : report.claims()) {
            content.add(List.of(claim.name(), claim.kind(), claim.where(), claim.verdict(), claim.scope()));
            claim.obligations().forEach(each -> content.add(List.of(each.name(), each.where(), each.verdict())));
        }
        return content;
    }

    private Version version(EditedSource source) {
        Protocol<?> protocol = source.compiled(folder);
        return new Version(source, protocol, verify(protocol, ProofStore.none(), 1));
    }

    /** The original and so many edits, at all places in a random order. Most failures are taken back at once. */
    private List<Version> history(long seed, int edits) {
        Random random = new Random(seed);
        List<Version> history = new ArrayList<>(List.of(version(EditedSource.ORIGINAL)));
        List<Edit> places = new ArrayList<>();
        EditedSource proved = EditedSource.ORIGINAL;
        EditedSource source = proved;
        for (int i = 0; i < edits; i++) {
            if (places.isEmpty()) {
                places.addAll(List.of(Edit.values()));
                Collections.shuffle(places, random);
            }
            Edit place = places.remove(0);
            source = source.with(place, (source.choice(place) + 1 + random.nextInt(place.count() - 1)) % place.count());
            Version next = version(source);
            history.add(next);
            proved = next.fresh().exitCode() == 0 ? source : proved;
            source = random.nextInt(3) == 0 ? source : proved;
        }
        return history;
    }

    private void assertSameAsFresh(long seed, int edits) {
        List<Version> history = history(seed, edits);
        List<Report.ObligationReport> obligations = new ArrayList<>();
        for (Version version : history) {
            Report report = verify(version.protocol(), ProofStore.in(folder.resolve("store")), 3);

            assertThat(report.refusals()).isEmpty();
            assertThat(content(report))
                    .as("seed %d, %s", seed, version.source())
                    .containsExactlyElementsOf(content(version.fresh()));
            report.claims().forEach(claim -> obligations.addAll(claim.obligations()));
        }
        assertThat(history.get(0).fresh().exitCode()).isZero();
        assertThat(history).anyMatch(version -> version.fresh().exitCode() != 0);
        assertThat(obligations).anyMatch(Report.ObligationReport::cached);
    }

    @Test
    @Tag("slow")
    void after_each_random_edit_the_report_is_that_of_a_fresh_verification() {
        assertSameAsFresh(1, Edit.values().length / 2);
    }

    @ParameterizedTest
    @Tag("heavy")
    @ValueSource(longs = {2, 3})
    void the_same_holds_of_longer_histories(long seed) {
        assertSameAsFresh(seed, Edit.values().length);
    }

    @Test
    @Tag("heavy")
    void the_comparison_catches_keys_that_leave_out_an_input() {
        List<Version> history = history(5, Edit.values().length);
        Map<String, Predicate<Object>> faults = Map.of(
                "bytecode", ReachableCode.Digest.class::isInstance,
                "formulas", Term.class::isInstance,
                "premises",
                        input -> input instanceof List<?> list
                                && list.size() > 1
                                && list.get(0) instanceof Sequent.Labelled,
                "numbers", Integer.class::isInstance,
                "claims", input -> input instanceof GuidedClaim || input instanceof ReachableCode.Digest);

        assertThat(differs(history, input -> false)).isFalse();
        faults.forEach(
                (name, fault) -> assertThat(differs(history, fault)).as(name).isTrue());
    }

    private static boolean differs(List<Version> history, Predicate<Object> ignored) {
        ProofStore store = ForgetfulStores.ignoring(ignored);
        try {
            return history.stream()
                    .anyMatch(
                            each -> !content(verify(each.protocol(), store, 1)).equals(content(each.fresh())));
        } catch (AssertionError | IndexOutOfBoundsException e) {
            // a run contradicts a stale proof, or a stale result names a branch that is gone
            return true;
        }
    }

    /** How many results the verification of this source adds to the store, which is how many tasks it has to run. */
    private long added(EditedSource source) throws IOException {
        Path store = Files.createDirectories(folder.resolve("store"));
        long before = files(store);
        assertThat(verify(source.compiled(folder), ProofStore.in(store), 2).exitCode())
                .isZero();
        return files(store) - before;
    }

    private static long files(Path store) throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(Files::isRegularFile).count();
        }
    }

    @Test
    @Tag("slow")
    void an_edit_repeats_only_the_tasks_that_it_touches() throws IOException {
        long all = added(EditedSource.ORIGINAL);

        assertThat(added(EditedSource.ORIGINAL.with(Edit.LINES, 1).with(Edit.VARIABLE, 1)))
                .isZero();
        // its proofs and its validation, and the explorations
        assertThat(added(EditedSource.ORIGINAL.with(Edit.NEW_CLAIM, 1))).isBetween(4L, all / 2);
        // no formula has changed: the validation of one round, and all that executes runs
        assertThat(added(EditedSource.ORIGINAL.with(Edit.DEAD_CODE, 1))).isBetween(4L, all / 2);
    }
}
