package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.node.ScriptedGroup.Mail;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class WentBackTest {
    private final ScriptedGroup group = new ScriptedGroup();

    /** p0 and p1 decide instance 1 without p2. Then p0 is restored from before that, and p1 crashes. */
    private void restoreP0BehindTheBackOfP2() {
        group.start(0, 1, 2);
        group.crash(2);
        byte[] backup = group.backup(0);
        assertThat(group.decide(1, 7)).containsExactly(7, 7);
        group.crash(1);
        group.restore(0, backup);
    }

    @Test
    void a_restored_member_stops_before_it_votes_and_says_what_to_do() {
        restoreP0BehindTheBackOfP2();
        group.start(1);
        group.sent.clear();

        group.start(0);

        assertThat(group.refusals).containsOnlyKeys(0);
        assertThat(group.refusals.get(0))
                .matches("the journal of p0 went back: p1 has seen it at sync \\d+ in start 1, which it lacks; it is an"
                        + " older copy, or its disk has lost writes, so p0 could vote twice; start p0 with its latest"
                        + " journal, or else move this one away and start again: p0 then joins as a new"
                        + " process; this journal is in memory");
        assertThat(group.get(1).status().peers().get(0).silentMillis()).isEqualTo(-1);
    }

    @Test
    void it_does_not_start_again_beside_a_peer_that_does_not_remember_and_the_advice_works() {
        restoreP0BehindTheBackOfP2();
        group.start(0, 1);
        group.crash(1);
        group.start(2);

        assertThatThrownBy(() -> group.start(0)).hasMessage(group.refusals.get(0));

        group.loseJournal(0);
        group.start(0, 1);
        assertThat(group.decide(1, 8)).containsExactly(7, 7, 7);
        assertThat(group.get(0).isBarred(0, 1)).isTrue();
        assertThat(group.decide(2, 8)).containsExactly(8, 8, 8);
    }

    @Test
    void neither_overtaking_the_remembered_position_nor_many_starts_hide_it() {
        restoreP0BehindTheBackOfP2();
        group.start(0, 2);
        LongStream.range(2, 12).forEach(instance -> {
            assertThat(group.decide(instance, 8)).containsExactly(8, 8);
            group.start(0);
        });

        group.start(1);

        assertThat(group.refusals).containsOnlyKeys(0);
    }

    @Test
    void the_loss_of_only_the_last_write_on_which_a_peer_has_acted_is_noticed() {
        group.start(0, 1, 2);
        group.crash(2);
        byte[] before = group.backup(1);
        long position = group.get(1).position();
        group.propose(0, 0, 1, 7);
        group.propose(1, 0, 1, 7);
        group.run(1);
        assertThat(group.get(1).position()).isEqualTo(position + 1);
        group.restore(1, before);
        group.run(1);

        group.start(0, 1);

        assertThat(group.refusals).containsOnlyKeys(1);
    }

    @Test
    void the_latest_journal_is_welcome_after_an_older_one_was_refused() {
        group.start(0, 1, 2);
        byte[] old = group.backup(0);
        group.decide(1, 7);
        byte[] latest = group.backup(0);
        group.restore(0, old);
        group.start(0);
        assertThat(group.refusals).containsOnlyKeys(0);

        group.restore(0, latest);
        group.start(0);

        assertThat(group.decide(2, 8)).containsExactly(8, 8, 8);
    }

    @Test
    void crashes_are_never_refused_whatever_old_frames_come_again_and_however_long_a_peer_was_away() {
        Random random = new Random(1);
        group.start(0, 1, 2);
        group.crash(2);
        for (int instance = 1; instance <= 20; instance++) {
            group.lost = mail -> random.nextInt(3) == 0;
            group.start(random.nextInt(4) / 3);
            List<Mail> old = new ArrayList<>(group.sent);
            Collections.shuffle(old, random);
            old.stream().limit(20).forEach(group::deliver);
            group.lost = mail -> false;
            group.run(1000);
            assertThat(group.decide(instance, 7)).containsExactly(7, 7);
        }

        group.start(2);

        assertThat(group.refusals).isEmpty();
        assertThat(group.decide(21, 8)).containsExactly(8, 8, 8);
    }
}
