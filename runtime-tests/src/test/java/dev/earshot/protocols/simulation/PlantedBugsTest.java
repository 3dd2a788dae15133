package dev.earshot.protocols.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulation catches bugs that are planted in the bytecode of a member. */
class PlantedBugsTest {
    private static final PlantedBugLoader MEMBERS = new PlantedBugLoader();

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"ONE_ANSWER_ENDS_LEARNING", "JOINED_INSTANCE_GIVES_WAY"})
    void a_bug_is_caught_without_the_assertions_of_the_member(PlantedMemberBug plant)
            throws ReflectiveOperationException {
        assertCaught(plant);
    }

    @Tag("heavy")
    @ParameterizedTest
    @EnumSource(names = {"ONE_ANSWER_ENDS_LEARNING", "JOINED_INSTANCE_GIVES_WAY"})
    void so_is_one_that_takes_many_seeds(PlantedMemberBug plant) throws ReflectiveOperationException {
        assertCaught(plant);
    }

    private static void assertCaught(PlantedMemberBug plant) throws ReflectiveOperationException {
        assertThat((Optional<?>) MEMBERS.hunt("catches", plant.name(), plant.check.name()))
                .isPresent();
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(names = {"NEW_INCARNATION_IGNORES_ITS_BAR", "THERE_IS_ALWAYS_ROOM"})
    void the_assertions_of_the_member_catch_it_too(PlantedMemberBug plant) throws ReflectiveOperationException {
        assertThat(((Optional<?>) MEMBERS.hunt("catches", plant.name(), "INVARIANT")).map(Object::toString))
                .hasValueSatisfying(message -> assertThat(message).contains("InvariantViolation"));
    }

    @Test
    void with_all_switches_off_the_copy_sends_and_writes_the_same_bytes() throws ReflectiveOperationException {
        long seed = Scenario.seeds(PlantedMemberBug.RESULT_IS_NOT_WRITTEN::isLikelyIn)
                .findFirst()
                .orElseThrow();
        List<String> original = new ArrayList<>();
        Simulation.run(seed, new Coverage(), original::add);

        assertThat(MEMBERS.hunt("transcript", seed)).isEqualTo(original);
    }

    @Test
    void a_plant_that_does_not_apply_is_an_error() {
        assertThatThrownBy(
                        () -> new PlantedBugLoader("wire/JournalSyncMark", "covers", BytecodeEdit.skipsCall("absent")))
                .hasMessage(
                        "a plant does not apply to dev/earshot/runtime/wire/JournalSyncMark.covers; adapt it to the code");
    }
}
