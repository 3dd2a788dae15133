package dev.earshot.protocols.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes to {@code target/strategies.tsv} which strategy proves what in the catalogue, and what fails without it. */
@Tag("heavy")
class StrategyRecordTest {
    private record Use(String algorithm, ObligationProof proof) {}

    @Test
    void every_proof_is_credited_to_its_strategies() throws IOException {
        Map<ProofStrategy, List<Use>> uses = new LinkedHashMap<>();
        ProofStrategy.TABLE.forEach(strategy -> uses.put(strategy, new ArrayList<>()));
        for (var entry : Catalog.entries().stream()
                .filter(it -> it.unproved().isEmpty() && !Sequence.class.isAssignableFrom(it.type()))
                .toList()) {
            for (ObligationProof proof : ObligationProof.of(entry.load(4, Map.of()))) {
                assertThat(proof.outcome())
                        .as(entry.name() + ": " + proof.sequent().name())
                        .isInstanceOfSatisfying(
                                Outcome.Proved.class,
                                it -> assertThat(proof.strategies().isEmpty())
                                        .isEqualTo(it.certificate().size() == 0));
                proof.strategies().forEach(it -> uses.get(it).add(new Use(entry.name(), proof)));
            }
        }
        List<String> rows = new ArrayList<>(List.of("strategy\tobligations\talgorithms\tfirst that needs it"));
        uses.forEach((strategy, own) -> rows.add(row(strategy, own)));
        Files.write(Path.of("target/strategies.tsv"), rows);
    }

    private static String row(ProofStrategy strategy, List<Use> uses) {
        // the first strategies are there for speed; later ones repeat them with more effort
        String needed = strategy.stage() == ProofStrategy.Stage.FIRST
                ? "not tried"
                : uses.stream()
                        .filter(it -> it.proof().needs(strategy))
                        .map(it -> it.algorithm() + ": " + it.proof().sequent().name())
                        .findFirst()
                        .orElse("none");
        String algorithms = uses.stream().map(Use::algorithm).distinct().collect(Collectors.joining(" "));
        return strategy + "\t" + uses.size() + "\t" + algorithms + "\t" + needed;
    }
}
