package dev.earshot.protocols.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.earshot.protocols.Catalog;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Mutants of the algorithms: what fails in a small group is never proved for all n, and whatever is proved has a reason
 * why it is no mistake. Of what stays unknown, the reason says whether it is one.
 * The reasons stand in the files {@code mutants/NAME.txt} beside this test, below the mutants. {@link AllMutantsTest} judges them all.
 */
class MutationTest {
    /** One in so many, of algorithms whose mutants are decided quickly. */
    private static final int ONE_IN = 6;

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"UniformVoting", "FloodMin"})
    void of_a_sample_of_mutants_only_those_with_a_reason_are_proved(String name) {
        SurvivingMutants recorded = new SurvivingMutants(name);
        Judge judge = new Judge(read(name));
        List<Mutant> mutants = judge.mutants();
        int refuted = 0;
        for (int i = 0; i < mutants.size(); i += ONE_IN) {
            String mutant = mutants.get(i).name();
            if (recorded.isUnknown(mutant)) {
                continue;
            }
            Fate fate = judge.judge(mutants.get(i));
            assertThat(fate instanceof Fate.Proved).as(mutant + ": " + fate).isEqualTo(recorded.isProved(mutant));
            refuted += fate instanceof Fate.Refuted ? 1 : 0;
        }
        assertThat(refuted).isPositive();
    }

    @Tag("medium")
    @Test
    void a_judge_refuses_the_mutants_of_another_reading() {
        Judge judge = new Judge(read("UniformVoting"));
        Mutant foreign = Mutations.of(read("UniformVoting")).get(0);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> judge.judge(foreign))
                .withMessage("mutant \"" + foreign.name()
                        + "\" is from another reading of UniformVoting; take it from this judge's mutants()");
    }

    private static RoundSystem read(String name) {
        return Reader.create()
                .read(Catalog.find(name).orElseThrow().load(4, Map.of()))
                .orElseThrow();
    }
}
