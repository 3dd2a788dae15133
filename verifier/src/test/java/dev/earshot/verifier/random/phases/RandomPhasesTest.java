package dev.earshot.verifier.random.phases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.random.phases.TallyProtocol.Claim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Composed rounds and instances by models prove no claim that is false by a narrow margin, although no search for
 * counterexamples and no cross-check stands behind them. {@code -Dseeds.first=500 -Dseeds.count=100} chooses other protocols.
 */
class RandomPhasesTest {
    private static final List<ProofStrategy> BY_MODELS = ProofStrategy.TABLE.stream()
            .filter(it -> it.encoding().has(EncodingFeature.BY_MODELS)
                    && !it.premises().namesQuorums())
            .limit(1)
            .map(RandomPhasesTest::briefly)
            .toList();

    /** The bounded check of a verification covers the groups up to this size. */
    private static final int SMALL = 4;

    private final Prover prover = new Prover(Settings.USUAL);

    @TempDir
    Path folder;

    private record Decision(TallyProtocol protocol, Claim claim, Sequent composed, boolean isProved) {
        int firstFailure() {
            return claim.firstFailure().orElse(0);
        }

        @Override
        public String toString() {
            return claim + " of\n" + protocol.source();
        }
    }

    @Tag("heavy")
    @Test
    void many_true_claims_about_a_phase_are_proved_and_no_nearly_true_one_is() throws Exception {
        long first = Long.getLong("seeds.first", 0);
        List<TallyProtocol> protocols = LongStream.range(first, first + Integer.getInteger("seeds.count", 25))
                .mapToObj(TallyProtocol::new)
                .filter(protocol -> !protocol.claims().isEmpty())
                .toList();
        ClassLoader classes = compiled(protocols);

        List<Decision> decisions = new ArrayList<>();
        for (TallyProtocol protocol : protocols) {
            Reading reading = Reader.create().read(Protocol.of(classes.loadClass(protocol.name()), Map.of()));
            assertThat(reading.refusals()).as(protocol.source()).isEmpty();
            RoundSystem system = reading.system().orElseThrow();
            protocol.claims().forEach(claim -> decisions.add(decided(protocol, system, claim)));
        }

        assertThat(decisions).filteredOn(it -> it.firstFailure() > 0).noneMatch(Decision::isProved);
        // the oracle and the composed rounds mean the same
        assertThat(decisions)
                .filteredOn(it -> it.firstFailure() > 0 && it.firstFailure() <= SMALL)
                .allMatch(it -> prover.refute(it.composed(), it.firstFailure()) instanceof SearchResult.Found);
        // seeds that are chosen by hand may be too few for these shares
        if (System.getProperty("seeds.first") == null) {
            assertThat(decisions.stream().filter(Decision::isProved).count()).isGreaterThan(protocols.size() / 2);
            assertThat(decisions.stream()
                            .filter(it -> it.firstFailure() > SMALL)
                            .count())
                    .isGreaterThan(protocols.size());
        }
    }

    /** Half of the attempts must fail, and each of those uses its whole budget. */
    private static ProofStrategy briefly(ProofStrategy it) {
        assertThat(it.encoding().has(EncodingFeature.BY_MODELS)).isTrue();
        return new ProofStrategy(
                it.name(), it.stage(), it.tier(), it.encoding(), it.premises(), it.cases(), it.form(), it.scope(), 2);
    }

    private ClassLoader compiled(List<TallyProtocol> protocols) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (TallyProtocol protocol : protocols) {
            sources.add(Files.writeString(folder.resolve(protocol.name() + ".java"), protocol.source()));
        }
        return Compilers.javac(sources, folder);
    }

    /** The claim is the only invariant, since a false one would prove the others. */
    private Decision decided(TallyProtocol protocol, RoundSystem whole, Claim claim) {
        RoundSystem system = whole.withInvariants(Set.of(claim.name()));
        ProofObligation kept = Obligations.of(system).stream()
                .filter(each ->
                        each.kind() == ProofObligation.Kind.KEPT && each.claim().equals(claim.name()))
                .findFirst()
                .orElseThrow();
        Sequent composed =
                new ComposedObligations(system).of(kept).orElseThrow().sequent();
        boolean isProved =
                new ProofSearch.Goal(prover, composed, BY_MODELS).glance().isPresent();
        return new Decision(protocol, claim, composed, isProved);
    }
}
