package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Algorithms that choose by pluralities and sums of counts, with their invariants stated. */
@Tag("heavy")
class PluralityProofsTest {
    private final Prover prover = new Prover(Settings.USUAL);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "SameOrMost, p.q1 + 2 * p.q2 > 2, p.q1 + 2 * p.q2 >= 2",
        "LatestMost, p.q1 + 2 * p.q2 > 2, p.q1 + 2 * p.q2 >= 2",
        "FastThenClassic, 4 * in.size() > 3, 4 * (in.size() + 1) > 3",
        "HeadStart, 3 * in.size() <= 2, 3 * (in.size() + 1) <= 2",
        "FastSynod, in.isMajority(), (2 * in.size() + 2 > n())",
        "Graded, p.n() > 3 * p.f, p.n() >= 3 * p.f",
        "OracleOneStep, p.n() > 3 * p.f, p.n() >= 3 * p.f"
    })
    void the_short_attempts_prove_it_unless_a_quorum_is_one_too_small(String name, String enough, String tooFew)
            throws Exception {
        String source = Files.readString(Path.of("src/test/resources/pluralities", name + ".txt"));

        assertThat(firstOpen(name, source)).isEmpty();
        assertThat(source).contains(enough);
        assertThat(firstOpen(name, source.replace(enough, tooFew)))
                .hasValueSatisfying(open -> assertThat(open).contains("keeps"));
    }

    private Optional<String> firstOpen(String name, String source) throws Exception {
        Path classes = Files.createTempDirectory(folder, name);
        String file = Files.writeString(classes.resolve(name + ".java"), source).toString();
        String path = System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-g", "-proc:none", "-cp", path, file))
                .isZero();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> type = loader.loadClass(name);
            Map<String, Integer> parameters = new HashMap<>();
            Protocol.parameterTexts(type).keySet().forEach(parameter -> parameters.put(parameter, 0));
            RoundSystem system =
                    Reader.create().read(Protocol.of(type, parameters)).system().orElseThrow();
            ComposedObligations composed = new ComposedObligations(system);
            return new Session(system, prover)
                    .proofObligations().stream()
                            .filter(it -> it.kind() != ProofObligation.Kind.POSSIBLE)
                            .map(composed::sequent)
                            .filter(it -> !(ProofSearch.Goal.briefly(prover, it) instanceof Outcome.Proved))
                            .map(Sequent::name)
                            .findFirst();
        }
    }
}
