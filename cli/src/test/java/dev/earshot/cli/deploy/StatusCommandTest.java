package dev.earshot.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.runtime.client.Contact;
import dev.earshot.runtime.wire.MemberStatus;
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

    @Test
    void a_group_in_which_all_hear_all_is_sound() {
        Answer answer = StatusCommand.answer(List.of(up(0, 900, 3000), up(10, 0, 20), up(30, 40, 0)));

        assertThat(answer.exit()).isEqualTo(Exit.HOLDS);
        assertThat(answer.summary()).hasToString("{members=3, up=3, unheard=0}");
        assertThat(answer.text()).doesNotContain("does not hear");
    }

    @Test
    void a_silence_in_one_direction_is_named_although_all_are_up() {
        Answer answer = StatusCommand.answer(List.of(up(0, 900, 3001), up(10, 0, 20), up(30, 40, 0)));

        assertThat(answer.exit()).isEqualTo(Exit.UNDECIDED);
        assertThat(answer.summary()).hasToString("{members=3, up=3, unheard=1}");
        assertThat(answer.text()).endsWith("(up)\np0 does not hear p2\n");
        assertThat(answer.data().toString()).contains("unheard=[p2]");
    }

    @Test
    void a_member_that_was_never_heard_is_unheard() {
        Answer answer = StatusCommand.answer(List.of(up(0, 10, 20), up(10, 0, 20), up(-1, -1, 0)));

        assertThat(answer.exit()).isEqualTo(Exit.UNDECIDED);
        assertThat(answer.text()).endsWith("\np2 does not hear p0, p1\n");
    }
}
