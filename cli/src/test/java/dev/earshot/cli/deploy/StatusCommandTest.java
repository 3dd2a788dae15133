package dev.earshot.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.client.Contact;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.wire.Greeting;
import dev.earshot.runtime.wire.MemberCondition;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StatusCommandTest {
    /** The cluster believes that all are up. */
    private static Contact up(long... silentMillis) {
        List<MemberStatus.Peer> peers = LongStream.of(silentMillis)
                .mapToObj(millis -> new MemberStatus.Peer(millis, "up"))
                .toList();
        return new Contact(Optional.of(new MemberStatus(true, 0, 0, 0, 0, -1, -1, 0, 0, peers)), "", false);
    }

    private static Answer status(Contact... contacts) {
        return StatusCommand.answer(List.of(contacts), Collections.nCopies(contacts.length, Optional.empty()));
    }

    private static Answer status(Greeting first, Greeting second) {
        return StatusCommand.answer(List.of(up(0, 10), up(10, 0)), List.of(Optional.of(first), Optional.of(second)));
    }

    private static Greeting ofWire1(int process, int n, String fingerprint) {
        return new Greeting("p" + process + " of 'demo' (n=" + n + ", LastVoting<Integer>, fingerprint "
                + fingerprint.repeat(16) + ")");
    }

    @Test
    void members_that_run_the_same_have_no_note() {
        assertThat(status(ofWire1(0, 2, "a"), ofWire1(1, 2, "a")).text()).doesNotContain("note");
    }

    @Test
    void another_release_and_other_class_files_are_only_notes() {
        Identity identity = Identity.of("demo", 2, 1, Protocol.of(LastVoting<Integer>::new), Integer.class);
        Greeting upgraded = new Greeting(Greeting.of(0, identity).text().replaceFirst("release=.*", "release=9.9"));

        Answer answer = status(upgraded, ofWire1(1, 2, "a"));

        assertThat(answer.exit()).isEqualTo(Exit.HOLDS);
        assertThat(answer.text())
                .contains("\nnote: p1 runs an earlier Earshot with wire 1, and p0 runs Earshot 9.9 with wire 6\n")
                .contains("\nnote: compared with p0, p1 has other class files");
        assertThat(answer.data().toString()).contains("release=9.9, wire=6", "release=null, wire=1");
    }

    @Test
    void a_member_that_does_not_fit_or_cannot_be_understood_is_named() {
        assertThat(status(ofWire1(0, 2, "a"), ofWire1(1, 3, "a")).text())
                .contains("note: p1 (there) does not fit p0 (here): n is `2` here and `3` there");
        assertThat(status(new Greeting("p0 of x\nidentity=?"), ofWire1(1, 2, "a"))
                        .text())
                .endsWith("\nnote: p0 does not say what it runs: the identity in its greeting is not Base64\n");
    }

    @Test
    void a_sidelined_member_is_named_once_and_the_group_is_sound() {
        List<MemberStatus.Peer> peers =
                List.of(new MemberStatus.Peer(0, "up; sidelined"), new MemberStatus.Peer(0, "up"));
        Contact contact = new Contact(Optional.of(new MemberStatus(true, 0, 0, 0, 0, -1, -1, 0, 0, peers)), "", false);

        Answer answer = status(contact, contact);

        assertThat(answer.exit()).isEqualTo(Exit.HOLDS);
        assertThat(answer.text()).containsOnlyOnce("\np0 is excluded as a straggler: ");
        assertThat(answer.data().toString()).contains("cluster=[up, up], sidelined=[p0]");
    }

    @Test
    void a_group_in_which_all_hear_all_is_sound() {
        Answer answer = status(up(0, 900, 3000), up(10, 0, 20), up(30, 40, 0));

        assertThat(answer.exit()).isEqualTo(Exit.HOLDS);
        assertThat(answer.summary()).hasToString("{members=3, up=3, unheard=0}");
        assertThat(answer.text()).doesNotContain("does not hear");
    }

    @Test
    void a_member_that_a_stray_number_has_barred_from_all_instances_is_named() {
        List<MemberStatus.Peer> peers = up(10, 0).status().orElseThrow().peers();
        MemberStatus barred = new MemberStatus(true, 1L << 62, 1L << 62, 0, 0, -1, -1, 0, 0, peers);

        Answer answer = status(up(0, 10), new Contact(Optional.of(barred), "", false));

        assertThat(answer.exit()).isEqualTo(Exit.UNDECIDED);
        assertThat(answer.text())
                .contains("p1 takes no part in instances up to 4611686018427387904, so it cannot vote");
    }

    @Test
    void a_silence_in_one_direction_is_named_although_all_are_up() {
        Answer answer = status(up(0, 900, 3001), up(10, 0, 20), up(30, 40, 0));

        assertThat(answer.exit()).isEqualTo(Exit.UNDECIDED);
        assertThat(answer.summary()).hasToString("{members=3, up=3, unheard=1}");
        assertThat(answer.text()).endsWith("(up)\np0 does not hear p2\n");
        assertThat(answer.data().toString()).contains("unheard=[p2]");
    }

    private static Contact p1With(MemberCondition condition) {
        return new Contact(Optional.of(condition.shownIn(up(10, 0).status().orElseThrow(), 1)), "", false);
    }

    @Test
    void a_member_whose_disk_hangs_is_not_up() {
        Answer answer = status(up(0, 10), p1With(MemberCondition.DISK_HUNG));

        assertThat(answer.exit()).isEqualTo(Exit.UNDECIDED);
        assertThat(answer.summary()).hasToString("{members=2, up=1, unheard=0}");
        assertThat(answer.text())
                .containsPattern("p1 +hung")
                .endsWith("\np1 waits for its disk, and sends nothing until that answers\n");
    }

    @Test
    void a_member_that_is_learning_is_up_and_holds_the_next_disk_back() {
        Answer answer = status(up(0, 10), p1With(MemberCondition.LEARNING));

        assertThat(answer.exit()).isEqualTo(Exit.UNDECIDED);
        assertThat(answer.summary()).hasToString("{members=2, up=2, unheard=0}");
        assertThat(answer.data().toString()).contains("learning=false", "learning=true");
        assertThat(answer.text())
                .endsWith("\np1 is learning the results that it has missed or lost;"
                        + " do not replace another disk yet\n");
    }

    @Test
    void a_member_that_was_never_heard_is_unheard() {
        Answer answer = status(up(0, 10, 20), up(10, 0, 20), up(-1, -1, 0));

        assertThat(answer.exit()).isEqualTo(Exit.UNDECIDED);
        assertThat(answer.text()).endsWith("\np2 does not hear p0, p1\n");
    }

    @Test
    void a_member_that_cannot_learn_results_is_named_and_counts_as_healthy() {
        var peers = List.of(new MemberStatus.Peer(0, "up; cannot learn results"), new MemberStatus.Peer(10, "up"));
        var replaced = new MemberStatus(true, 0, 0, 0, 0, -1, -1, 0, 0, peers);

        Answer answer = status(new Contact(Optional.of(replaced), "", false), up(10, 0));

        assertThat(answer.exit()).isEqualTo(Exit.HOLDS);
        assertThat(answer.text())
                .endsWith("p0 cannot learn the results from before it lost its journal, since the algorithm forwards"
                        + " no decisions; save them before you replace another disk\n");
    }
}
