package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.instances.GapReader;
import dev.earshot.runtime.instances.GapReader.Gap;
import dev.earshot.runtime.wire.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** p0 and p1 decide without p2, which shares no inputs and has no reader. */
class MissedResultsTest {
    private final ScriptedGroup group = new ScriptedGroup();

    enum Absence {
        DOWN,
        CUT_OFF,
        NOT_ASKED
    }

    private void miss(Absence absence, int index, int count) {
        group.mostInstances = 1024;
        group.start(0, 1, 2);
        if (absence == Absence.DOWN) {
            group.crash(2);
        }
        group.lost = mail -> absence == Absence.CUT_OFF && (mail.from() == 2 || mail.to() == 2);
        group.run(2000);
        for (int instance = 1; instance <= count; instance++) {
            group.propose(0, index, instance, 7);
            group.propose(1, index, instance, 7);
        }
        group.run(2000);
        group.lost = mail -> false;
    }

    @ParameterizedTest
    @CsvSource({"DOWN, 0", "DOWN, 1", "CUT_OFF, 0", "CUT_OFF, 1", "NOT_ASKED, 0", "NOT_ASKED, 1"})
    void a_member_fetches_what_it_has_missed_in_each_group(Absence absence, int index) {
        miss(absence, index, 5);
        if (absence == Absence.DOWN) {
            group.start(2);
        }

        group.run(3000);

        assertThat(group.get(2).results()).hasSize(5).contains(new Decision<>(index, 5, 7));
        assertThat(group.get(2).nextGap(new GapReader())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void it_is_not_ready_after_its_start_until_it_has_them(int index) {
        group.results = 4096;
        miss(Absence.DOWN, index, 1000);

        group.open(2);
        for (int left = 3000; left > 0 && !group.get(2).status().isReady(); left--) {
            group.run(1);
        }

        assertThat(group.get(2).status().isReady()).isTrue();
        assertThat(group.get(2).results()).hasSize(1000);
    }

    @Test
    void an_instance_that_nobody_decides_does_not_keep_it_from_being_ready() {
        group.start(0, 1, 2);
        group.propose(0, 0, 1, 7);
        group.run(100);

        group.start(2);

        assertThat(group.get(2).status().isReady()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void what_the_peers_have_given_up_is_a_gap_once_for_each_reader(int index) {
        miss(Absence.DOWN, index, 5);
        giveUp(0, index, 3);
        giveUp(1, index, 3);

        for (int start = 0; start < 2; start++) {
            group.start(2);
            group.run(3000);
            GapReader first = new GapReader();
            assertThat(group.get(2).nextGap(first)).contains(new Gap(index, 1, 3));
            group.run(3000);
            assertThat(group.get(2).nextGap(first)).isEmpty();
            assertThat(group.get(2).nextGap(new GapReader())).contains(new Gap(index, 1, 3));
        }
        giveUp(2, index, 3);
        group.start(2);
        group.run(3000);
        assertThat(group.get(2).nextGap(new GapReader())).isEmpty();
        assertThat(group.get(2).results()).hasSize(2);
    }

    private void giveUp(int p, int index, long last) {
        group.get(p).giveUp(index, last, () -> {});
        group.wake(p);
        group.run(100);
    }

    @Test
    void an_abandoned_instance_is_no_gap_and_its_later_result_is_fetched() {
        group.mostInstances = 1;
        group.start(0, 1, 2);
        List<Reply> lone = group.propose(0, 0, 1, 7);
        group.run(14_000);
        assertThat(lone).extracting(Reply::kind).containsExactly(Reply.Kind.ABSENT);
        assertThat(group.get(0).nextGap(new GapReader())).isEmpty();
        assertThat(group.get(1).nextGap(new GapReader())).isEmpty();

        group.decide(1, 8);
        group.run(2000);
        group.start(0);

        assertThat(group.get(0).results()).containsExactly(new Decision<>(0, 1, 8));
    }
}
