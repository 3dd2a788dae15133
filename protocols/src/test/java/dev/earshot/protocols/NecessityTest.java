package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No invariant is idle: without it, another claim does not follow. It shows too that {@link Inductiveness} can fail.
 */
class NecessityTest {
    /** Invariants that are wanted for themselves, or against overflows, which no random state comes near. */
    private static final Set<String> GOALS = Set.of(
            "validity",
            "commit validity",
            "abort validity",
            "all have decided after round f + 1",
            "all hold what is delivered by one that all heard of",
            // a property needs it in the state itself, and random steps ask only one round later
            "all can decide once one of the alive has decided",
            "terms are of phases so far",
            "a view that is held continues all that are installed, or each of its quorums knows a later vote",
            "leases do not overlap",
            "agreement in each instance",
            "comparability",
            "an epoch has one leader",
            "who is alive and beats is never silent",
            "numbers are in range",
            "counters have n + 1 states",
            "epochs are of rounds so far",
            "no two enter in one phase");

    /** The random steps alter no messages, so they cannot tell what algorithms for altered ones need. */
    private static Stream<Entry> entries() {
        return Catalog.entries().stream()
                .filter(entry -> !entry.load(3, Map.of()).isAltered())
                // the invariants of a sequence are those of its parts
                .filter(entry -> !Sequence.class.isAssignableFrom(entry.type()));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("dev.earshot.protocols.CatalogProofs#central")
    void an_invariant_left_out_is_missed(Entry entry) {
        List<String> idle = new ArrayList<>(idle(entry.load(3, Map.of())));
        if (entry.name().startsWith("KSet")) {
            // among three some invariants matter only for k = 1, and the default is 2
            idle.retainAll(idle(entry.load(3, Map.of("k", 1))));
        }

        assertThat(idle).isEmpty();
    }

    @Tag("catalogue")
    @ParameterizedTest
    @MethodSource("entries")
    void an_invariant_left_out_of_any_algorithm_is_missed(Entry entry) {
        an_invariant_left_out_is_missed(entry);
    }

    private static <P extends RoundProcess<?, ?>> List<String> idle(Protocol<P> protocol) {
        return protocol.spec().claims().stream()
                .filter(claim -> claim.kind() == Claim.Kind.INVARIANT && !GOALS.contains(claim.name()))
                .filter(claim -> followsAllTheSame(
                        protocol.withClaims(spec -> spec.include(protocol.spec(), name -> !name.equals(claim.name())))))
                .map(Claim::name)
                .toList();
    }

    private static <P extends RoundProcess<?, ?>> boolean followsAllTheSame(Protocol<P> protocol) {
        try {
            Inductiveness.check(protocol, 3, 3, 800, 1);
            return true;
        } catch (AssertionError broken) {
            return false;
        } catch (ProtocolException noHeardOfSets) {
            // the predicate cannot be satisfied any more, which the invariant ruled out
            return false;
        }
    }
}
