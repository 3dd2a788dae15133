package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two runs with the same {@link SavedCut} count as one, so it must hold all that a run remembers between rounds. */
class SavedCutTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Lockstep       | protocol hosts messages slots earlier initial before now all aliveQuery first shared coordinators entered asEntered real stopped lost alive round hasSent commonCoin interceptor
            ObservedStates | run protocol coordinators coins last deaf results heard isDeafnessAllowed revoked hasTossed
            GoodPhaseWatch | protocol watched goesOn completed justEnded underWay
            ClaimWatch     | protocol claims reached held
            """)
    void no_field_was_added_without_a_thought_for_saving_it(String type, String known) throws ClassNotFoundException {
        Field[] fields = Class.forName("dev.earshot.specs.lockstep." + type).getDeclaredFields();

        assertThat(Stream.of(fields)
                        .filter(it -> !Modifier.isStatic(it.getModifiers()))
                        .map(Field::getName))
                .as("if a later check depends on a new field, save and restore it; then list it here")
                .containsExactlyInAnyOrder(known.split(" "));
    }
}
