package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.constructors.SettableConstants;
import dev.earshot.verifier.bytecode.constructors.UnprovedConstructors;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.VerdictScopeBuilder;
import dev.earshot.verifier.verdict.VerdictScope;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every hypothesis of every proof is proved itself, is a fact of the model, or is in the scope of the verdict. */
class CatalogScopeTest {
    private static final Pattern FACT = Pattern.compile(
            "phases count from 0|there are processes|init|round \\w+"
                    + "|the opening is in phase 0|processes have different numbers|who stays alive|meaning of .*|what arrives.*");

    static List<Entry> entries() {
        return Catalog.entries().stream()
                .filter(entry -> entry.unproved().isEmpty())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("entries")
    void its_name_and_parameters_say_which_object_is_proved(Entry entry) {
        Protocol<?> protocol = entry.load(4, Map.of());

        assertThat(SettableConstants.of(protocol)).isEmpty();
        assertThat(UnprovedConstructors.of(protocol.type())).isEmpty();
        assertThat(protocol.identity()).isEqualTo(CodeIdentity.of(protocol.type()));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("entries")
    void no_hypothesis_is_left_unsaid(Entry entry) {
        Protocol<?> protocol = entry.load(4, Map.of());
        RoundSystem system = Reader.create().read(protocol).system().orElseThrow();
        List<ProofObligation> obligations = Obligations.of(system);
        VerdictScopeBuilder scopes = new VerdictScopeBuilder(protocol, system, obligations);

        for (GuidedClaim claim : system.claims()) {
            List<Sequent> own = sequents(obligations, claim.name());
            assertThat(unsaid(own, invariants(system), scopes.ofRuns(own)))
                    .as(claim.name())
                    .isEmpty();
        }
        for (GoodRoundChain chain : system.terminations()) {
            List<Sequent> own = sequents(obligations, chain.name());
            Set<String> proved = invariants(system);
            chain.links().forEach(link -> proved.add(link.reached().name()));
            assertThat(unsaid(own, proved, scopes.ofTermination(chain, own)))
                    .as(chain.name())
                    .isEmpty();
            // the mutant: the scope of an invariant lacks the good rounds and their start
            assertThat(unsaid(own, proved, scopes.ofRuns(own)))
                    .containsAll(chain.start().stream().map(GuidedClaim::name).toList());
        }
    }

    private static Set<String> invariants(RoundSystem system) {
        Set<String> names = new HashSet<>();
        Stream.concat(
                        system.presence().stream(),
                        system.claims().stream().filter(it -> it.isInvariant() || it.isLemma()))
                .forEach(invariant -> names.addAll(List.of(invariant.name(), invariant.name() + ", after")));
        return names;
    }

    private static List<Sequent> sequents(List<ProofObligation> obligations, String claim) {
        return obligations.stream()
                .filter(obligation ->
                        obligation.claim().equals(claim) && obligation.kind() != ProofObligation.Kind.POSSIBLE)
                .flatMap(obligation -> obligation.alternatives().stream())
                .toList();
    }

    private static List<String> unsaid(List<Sequent> sequents, Set<String> proved, VerdictScope scope) {
        String printed = scope.constraints() + scope.conditions();
        return sequents.stream()
                .flatMap(sequent -> sequent.hypotheses().stream())
                .map(Sequent.Labelled::label)
                .filter(label -> !FACT.matcher(label).matches() && !proved.contains(label) && !printed.contains(label))
                .distinct()
                .toList();
    }
}
