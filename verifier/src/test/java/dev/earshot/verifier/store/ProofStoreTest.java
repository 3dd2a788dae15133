package dev.earshot.verifier.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.cache.KeptProofs;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProofStoreTest {
    @TempDir
    Path folder;

    /** Decides what it was given, at once. */
    static final class Own extends RoundProcess<Integer, Integer> {
        int x;
        boolean decided;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Decide());
        }

        @Override
        protected Optional<Integer> output() {
            return decided ? Optional.of(x) : Optional.empty();
        }

        final class Decide extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decided = true;
            }
        }
    }

    /** Gains in each round in which it hears of five, until the sum leaves its type. */
    static final class Greedy extends RoundProcess<Integer, Integer> {
        int sum;

        @Override
        protected void init(Integer input) {
            sum = 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Gain());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Gain extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(sum);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.size() >= 5) {
                    sum += 1_500_000_000;
                }
            }
        }
    }

    private static final Specification<Own> STAYS = spec -> spec.step("stays", Consensus.irrevocability());

    private Report verify(Specification<Own> specification, Options options) {
        return new Verifier(options, Progress.none(), Reader.create(), ProofStore.in(folder))
                .verify(Protocol.of(Own::new, specification));
    }

    private Report verify(Specification<Own> specification) {
        return verify(specification, ToyBudget.options(1));
    }

    private static List<Boolean> cached(Report report) {
        assertThat(report.exitCode()).isZero();
        return report.claims().stream()
                .flatMap(claim -> claim.obligations().stream())
                .map(Report.ObligationReport::cached)
                .toList();
    }

    /** Where the only obligation of the specification has its proof. */
    private Path proof(Specification<Own> specification) {
        ProofObligation obligation = Obligations.of(Reader.create()
                        .read(Protocol.of(Own::new, specification))
                        .orElseThrow())
                .get(0);
        return place(obligation);
    }

    private Path place(ProofObligation obligation) {
        ProofStore store = ProofStore.in(folder);
        return store.place(
                        KeptProofs.key(store, obligation, ToyBudget.options(1).proving()))
                .orElseThrow();
    }

    @Test
    void a_proof_is_taken_from_the_store_with_its_effort() {
        Report first = verify(STAYS);
        Report next = verify(STAYS);

        assertThat(cached(first)).containsExactly(false);
        assertThat(cached(next)).containsExactly(true);
        assertThat(next.claims().get(0).obligations().get(0).effort())
                .isEqualTo(first.claims().get(0).obligations().get(0).effort())
                .isPositive();
    }

    @Tag("medium")
    @Test
    void another_name_is_the_same_claim_and_another_digit_is_not() {
        verify(spec -> spec.invariant("small", g -> g.forAll(p -> p.x < 5 || p.x > 4)));

        assertThat(cached(verify(spec -> spec.invariant("little", g -> g.forAll(q -> q.x < 5 || q.x > 4)))))
                .containsExactly(true, true);
        assertThat(cached(verify(spec -> spec.invariant("small", g -> g.forAll(p -> p.x < 5 || p.x > 3)))))
                .containsExactly(false, false);
    }

    @Test
    void other_settings_are_another_proof() {
        verify(STAYS);

        assertThat(cached(verify(STAYS, ToyBudget.limited(Options.seeded(1).validating(1)))))
                .containsExactly(false);
    }

    /** All files of the store that has this one. A short proof has a second file, with its premises. */
    private static List<Path> filesBeside(Path file) throws IOException {
        try (Stream<Path> all = Files.walk(file.getParent().getParent())) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    @Tag("medium")
    @Test
    void a_damaged_file_counts_as_missing_and_is_replaced() throws IOException {
        verify(STAYS);
        Path file = proof(STAYS);
        String text = Files.readString(file);

        for (String damaged : List.of(
                "",
                text.substring(0, text.length() - 1),
                text.replaceFirst("[0-9]+", "1"),
                text + text,
                "\u0000".repeat(200))) {
            for (Path each : filesBeside(file)) {
                Files.writeString(each, damaged);
            }
            assertThat(cached(verify(STAYS))).as(damaged).containsExactly(false);
            assertThat(Files.readString(file)).isEqualTo(text);
        }
        for (String foreign : List.of("", "effort 1\n", "1\n", "1\n1\n", "1\n-1\n", "1\n0\n0\n")) {
            for (Path each : filesBeside(file)) {
                Files.delete(each);
            }
            KeptText.keep(file, foreign);
            assertThat(cached(verify(STAYS))).as(foreign).containsExactly(false);
        }
    }

    @Test
    void a_file_under_the_name_of_another_counts_as_missing() throws IOException {
        verify(STAYS);
        Path file = proof(STAYS);
        String name = file.getFileName().toString();
        Path other = folder.resolve((name.startsWith("0") ? "1" : "0") + name.substring(1));
        Files.copy(file, other);

        assertThat(KeptProofs.effort(file)).isPresent();
        assertThat(KeptProofs.effort(other)).isEmpty();
    }

    @Test
    void what_is_not_proved_is_not_kept() {
        Specification<Own> wrong = spec -> spec.property("agreement", Consensus.agreement());

        assertThat(verify(wrong).exitCode()).isEqualTo(1);
        assertThat(proof(wrong)).doesNotExist();
    }

    @Tag("medium")
    @Test
    void a_cancelled_verification_stores_nothing_and_proves_nothing() {
        ProofStore store = ProofStore.inMemory();
        Protocol<Own> protocol = Protocol.of(Own::new, STAYS);
        Verifier cancelled = new Verifier(ToyBudget.options(1), Progress.none(), Reader.create(), store);
        Verifier whole = new Verifier(ToyBudget.options(1), Progress.none(), Reader.create(), store);
        cancelled.cancel();

        cancelled.verify(protocol);
        Report first = whole.verify(protocol);

        assertThat(cached(first)).containsExactly(false);
        assertThat(first.validation().taken()).isPositive();
        assertThat(cached(whole.verify(protocol))).containsExactly(true);
        assertThat(cancelled.verify(protocol).exitCode()).isEqualTo(2);
    }

    private static String key(int number) {
        return "ab" + "%062x".formatted(number);
    }

    @Test
    void the_oldest_results_make_room_and_other_files_stay() throws IOException {
        ProofStore store = ProofStore.in(folder);
        Path shard = Files.createDirectories(folder.resolve("ab"));
        Path other = Files.writeString(shard.resolve("notes.txt"), "mine");
        Files.setLastModifiedTime(other, FileTime.fromMillis(0));
        for (int i = 0; i < ProofStore.MAX_SHARD_FILES; i++) {
            KeptText.keep(shard.resolve(key(i)), "result");
            Files.setLastModifiedTime(shard.resolve(key(i)), FileTime.fromMillis(1000L * (i + 1)));
        }

        assertThat(store.read(key(0))).hasValue("result");
        store.write(key(999), "result");

        assertThat(shard.resolve(key(1))).doesNotExist();
        assertThat(List.of(shard.resolve(key(0)), shard.resolve(key(2)), shard.resolve(key(999)), other))
                .allMatch(Files::exists);
    }

    @Test
    void the_bytes_of_a_folder_and_of_memory_are_bounded() throws IOException {
        ProofStore onDisk = ProofStore.in(folder);
        ProofStore inMemory = new ProofStore(Optional.empty(), ProofStore.MAX_SHARD_BYTES, input -> false);
        String large = "x".repeat(ProofStore.MAX_RESULT_BYTES);

        for (int i = 0; i < 6; i++) {
            onDisk.write(key(i), large);
            inMemory.write(key(i), large);
        }
        onDisk.write(key(6), large + "x");

        try (Stream<Path> files = Files.list(folder.resolve("ab"))) {
            assertThat(files).hasSize(3).contains(folder.resolve("ab").resolve(key(5)));
        }
        assertThat(onDisk.read(key(6))).isEmpty();
        assertThat(inMemory.read(key(2))).isEmpty();
        assertThat(inMemory.read(key(3))).isPresent();
    }

    @Test
    void a_run_that_breaks_what_is_kept_as_proved_is_an_error_of_earshot() {
        Specification<Own> wrong = spec -> spec.property("agreement", Consensus.agreement());
        Options options = ToyBudget.options(1);
        Reader.create()
                .read(Protocol.of(Own::new, wrong))
                .system()
                .map(Obligations::of)
                .orElseThrow()
                .forEach(each -> KeptProofs.plant(place(each)));

        assertThatThrownBy(() -> verify(wrong, options)).isInstanceOfSatisfying(Disagreement.class, disagreement -> {
            assertThat(disagreement.claim()).isEqualTo("agreement");
            assertThat(disagreement.trace().schedule().n()).isEqualTo(2);
        });
    }

    @Tag("medium")
    @Test
    void nothing_is_proved_from_an_invariant_of_which_proofs_are_kept_and_that_a_run_breaks() {
        Protocol<Greedy> protocol = Protocol.of(Greedy::new, spec -> {
            spec.invariant("nobody owes", g -> g.forAll(p -> p.sum >= 0));
            spec.property("there are less than a hundred", g -> g.n() < 100);
        });
        Options options = ToyBudget.options(1);
        Reader.create().read(protocol).system().map(Obligations::of).orElseThrow().stream()
                .filter(each -> each.claim().equals("nobody owes"))
                .forEach(each -> KeptProofs.plant(place(each)));

        Report report = new Verifier(options, Progress.none(), Reader.create(), ProofStore.in(folder)).verify(protocol);

        assertThat(report.claims())
                .extracting(claim -> claim.verdict().strength())
                .containsExactly(
                        "UNKNOWN, rests on \"nobody owes\"", "REFUTED n=5", "UNKNOWN, rests on \"nobody owes\"");
    }

    @Tag("medium")
    @Test
    void a_folder_that_cannot_be_used_costs_the_proof_and_nothing_else() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "no folder");

        for (int i = 0; i < 2; i++) {
            Verifier verifier =
                    new Verifier(ToyBudget.options(1), Progress.none(), Reader.create(), ProofStore.in(file));
            assertThat(cached(verifier.verify(Protocol.of(Own::new, STAYS)))).containsExactly(false);
        }
        assertThat(file).hasContent("no folder");
    }
}
