package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.auxiliary.AuxiliaryInvariants;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.smt.BoundedCheck;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The bounded check catches a prover that proves a goal from a premise which it does not have.
 *
 * <p>Each row of {@code planted-premises.tsv} names a goal of a finished proof and an invariant that its proof used. Without that
 * invariant, a long search refutes the goal among n processes. The other goals with the same premises stay true, and share the
 * search, as they do in a verification. The rows that say "misses" are known gaps of the check.
 */
@Tag("heavy")
class PlantedPremisesTest {
    private record Fault(String example, String goal, String premise, boolean isKnownGap) {}

    @TempDir
    Path folder;

    private final Prover prover = new Prover(Settings.USUAL);

    @Test
    void the_bounded_check_catches_the_fault_of_synod_that_is_no_known_gap() throws Exception {
        assertCaught("Synod", 1);
    }

    @Test
    void the_bounded_check_catches_all_faults_of_multi_paxos() throws Exception {
        assertCaught("MultiPaxos", 34);
    }

    @Test
    void the_bounded_check_catches_the_faults_of_raft_that_are_no_known_gap() throws Exception {
        assertCaught("Raft", 80);
    }

    private void assertCaught(String example, int expected) throws Exception {
        List<Sequent> obligations = obligations(example);
        List<Fault> faults = faults().stream()
                .filter(fault -> fault.example().equals(example) && !fault.isKnownGap())
                .toList();
        BoundedCheck check = new BoundedCheck(prover, 1);

        List<Fault> missed = faults.stream()
                .filter(fault -> check.of(List.of(planted(fault, obligations)))
                        .get(0)
                        .refuted()
                        .isEmpty())
                .toList();

        assertThat(faults).hasSize(expected);
        assertThat(missed).isEmpty();
    }

    /** All goals with the premises of the faulty one, as one sequent in which only that goal lacks its premise. */
    private static Sequent planted(Fault fault, List<Sequent> obligations) {
        Sequent faulty = obligations.stream()
                .filter(each -> each.name().equals(fault.goal()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no such goal: " + fault));
        Labelled dropped = faulty.hypotheses().stream()
                .filter(each -> each.label().equals(fault.premise()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no such premise: " + fault));
        Term others = Terms.and(obligations.stream()
                .filter(each -> !each.equals(faulty) && each.hypotheses().equals(faulty.hypotheses()))
                .map(each -> each.goal().formula())
                .toList());
        Term all = Terms.and(
                Terms.implies(dropped.formula(), others), faulty.goal().formula());
        List<Labelled> left = faulty.hypotheses().stream()
                .filter(each -> !each.equals(dropped))
                .toList();
        return new Sequent(faulty.name(), left, new Labelled("all", all));
    }

    private List<Sequent> obligations(String example) throws Exception {
        String source = Files.readString(Repository.root().resolve("docs/examples/" + example + ".java"));
        URL[] classes = {
            Javac.compiled(folder, "examples." + example, source).toUri().toURL()
        };
        try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
            Protocol<?> protocol = Protocol.of(loader.loadClass("examples." + example), Map.of());
            Reader reader = Reader.create();
            RoundSystem system = AuxiliaryInvariants.added(
                    reader, protocol, reader.read(protocol).orElseThrow(), prover);
            return Obligations.of(system).stream()
                    .filter(each -> each.alternatives().size() == 1)
                    .map(each -> each.alternatives().get(0))
                    .toList();
        }
    }

    private static List<Fault> faults() throws IOException {
        try (InputStream table = PlantedPremisesTest.class.getResourceAsStream("planted-premises.tsv")) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .map(line -> line.split("\t"))
                    .map(cells -> new Fault(cells[0], cells[2], cells[3], cells[4].equals("misses")))
                    .toList();
        }
    }
}
