package dev.earshot.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.MixedGroup.Build;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyIdleVoting;
import dev.earshot.specs.toy.ToyLastVoting;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link MixedGroup} checks throughout that no instance has two values, and that no start loses a result. */
class RollingUpgradeTest {
    private static final Protocol<?> PAXOS = Protocol.of(ToyLastVoting<Integer>::new);
    private static final Build PREVIOUS = Build.withoutInstructions(PAXOS, 3);
    private static final Build CURRENT = Build.current(PAXOS, 3);
    private static final Build NEXT = Build.next(PAXOS, 3);

    private static MixedGroup running(int seed) {
        MixedGroup group = new MixedGroup(3, PREVIOUS, seed, (p, instance) -> 10 * instance + p);
        IntStream.range(0, 3).forEach(p -> runUntilTold(group, p, 0, seed));
        return group;
    }

    private static Build vote(Class<?> variant) {
        return Build.current(Protocol.of(variant, Map.of()), 4);
    }

    @Test
    void a_group_goes_through_three_releases_one_member_at_a_time_under_load() {
        upgradeTwice(0);
    }

    @Test
    @Tag("heavy")
    void it_does_so_in_any_order_and_at_any_moment() {
        for (int seed = 1; seed <= 100; seed++) {
            upgradeTwice(seed);
        }
    }

    @Test
    void a_member_of_wire_5_is_sent_no_silence_until_it_is_upgraded() {
        Build current = Build.current(Protocol.of(ToyIdleVoting.Pausing<Integer>::new), 3);
        MixedGroup group = new MixedGroup(3, current.speaking(5), 0, (p, instance) -> 10 * instance + p);
        runUntilTold(group, 0, 0, 0);

        replace(group, 0, current, 0, 0);
        replace(group, 2, current, 0, 0);
        assertThat(group.toldOfSilence).containsExactly(0, 2);
        replace(group, 1, current, 0, 0);
        group.run(2000, false);

        assertThat(group.toldOfSilence).containsExactly(0, 1, 2);
        assertThat(group.decided).hasSize(group.proposed());
    }

    private static void upgradeTwice(int seed) {
        MixedGroup group = running(seed);
        SplittableRandom random = new SplittableRandom(seed);
        int interrupted = 0;

        for (Build build : List.of(CURRENT, NEXT)) {
            int first = random.nextInt(3);
            int step = 1 + random.nextInt(2);
            for (int i = 0; i < 3; i++) {
                interrupted += replace(group, (first + i * step) % 3, build, 5 * random.nextInt(20), seed);
            }
        }
        group.run(2000, false);

        assertThat(interrupted).as("instances that lived through an upgrade").isPositive();
        assertThat(group.decided).as("seed %d", seed).hasSize(group.proposed());
        assertThat(group.notices).as("seed %d", seed).noneMatch(line -> line.matches(".*(meets a new|does not fit).*"));
    }

    /** The others decide without the member, and then it takes part again. Gives its undecided instances. */
    private static int replace(MixedGroup group, int p, Build build, int after, int seed) {
        group.run(after, true);
        int undecided = group.kill(p);
        int atKill = group.proposed();
        runUntilTold(group, (p + 1) % 3, atKill, seed);
        group.start(p, build);
        runUntilTold(group, p, group.proposed(), seed);
        return undecided;
    }

    private static void runUntilTold(MixedGroup group, int p, int above, int seed) {
        for (int millis = 0; millis < 5000 && group.highestTold(p) <= above; millis += 100) {
            group.run(100, true);
        }
        assertThat(group.highestTold(p)).as("p%d with seed %d", p, seed).isGreaterThan(above);
    }

    @Test
    void a_member_goes_back_to_the_previous_release_as_a_new_incarnation() {
        MixedGroup group = running(0);
        IntStream.range(0, 3).forEach(p -> replace(group, p, CURRENT, 0, 0));
        group.kill(0);
        group.loseDisk(0);

        group.start(0, PREVIOUS);

        runUntilTold(group, 0, group.proposed(), 0);
        assertThat(group.notices).anyMatch(line -> line.contains("meets a new p0"));
    }

    @Test
    void a_member_of_a_release_before_0_9_0_is_refused_by_name_and_the_others_go_on() {
        MixedGroup group = running(0);
        group.kill(0);

        group.start(0, PREVIOUS.speaking(4));
        group.run(3000, true);

        runUntilTold(group, 1, group.proposed(), 0);
        assertThat(group.notices)
                .anyMatch(line -> line.contains("refuses p0") && line.contains("upgrade all members to 0.9.0 first"));
    }

    @Test
    void a_journal_without_instructions_takes_on_those_of_its_first_start() {
        // among five, both thresholds behave alike
        Protocol<?> original = Protocol.of(Variants.Original.Vote.class, Map.of());
        Protocol<?> edited = Protocol.of(Variants.OtherThreshold.Vote.class, Map.of());
        MixedGroup group = new MixedGroup(5, Build.withoutInstructions(original, 5), 0, (p, instance) -> instance);
        IntStream.range(0, 5).forEach(p -> runUntilTold(group, p, 0, 0));

        replace(group, 0, Build.current(edited, 5), 0, 0);
        group.kill(0);

        assertThatThrownBy(() -> group.start(0, Build.current(original, 5)))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("the algorithm has other instructions here and there");
    }

    @Test
    void a_changed_algorithm_is_refused_by_its_journal_and_its_peers_until_it_is_declared_compatible() {
        // these variants agree only on equal inputs
        MixedGroup group = new MixedGroup(4, vote(Variants.Original.Vote.class), 0, (p, instance) -> instance);
        IntStream.range(0, 4).forEach(p -> runUntilTold(group, p, 0, 0));
        Build changed = vote(Variants.OtherThreshold.Vote.class);
        Build declared = vote(Variants.Fixed.Vote.class);
        group.kill(0);
        byte[] journal = group.journal(0);

        assertThatThrownBy(() -> group.start(0, changed))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("the algorithm has other instructions here and there");
        assertThat(group.journal(0)).isEqualTo(journal);

        group.start(0, declared);
        runUntilTold(group, 0, group.proposed(), 0);
        assertThat(group.notices)
                .anyMatch(line ->
                        line.endsWith("p0 has revision 1 of the algorithm, not 0; they are declared compatible"));

        group.kill(1);
        group.loseDisk(1);
        group.start(1, changed);
        assertThatThrownBy(() -> group.run(3000, true))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("does not fit: the algorithm has other instructions");
    }
}
