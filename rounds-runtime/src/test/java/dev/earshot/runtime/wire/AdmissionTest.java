package dev.earshot.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class AdmissionTest {
    private final Random random = new Random(1);
    private final List<String> notices = new ArrayList<>();
    private final Admission[] up = new Admission[3];
    private final long[] highest = new long[3];

    private void start(int p, byte... kept) {
        up[p] = new Admission(3, p, "the group", kept, false, random, notices::add);
    }

    private void startAll() {
        IntStream.range(0, 3).forEach(this::start);
        talk();
    }

    /** One heartbeat and all that follows from it, which must come to an end. */
    private void talk() {
        for (int turn = 0; turn < 20; turn++) {
            List<Runnable> mail = new ArrayList<>();
            for (Admission each : up) {
                if (each != null) {
                    each.speak(turn == 0, (frame, to) -> mail.add(() -> deliver(frame, to)));
                }
            }
            if (mail.isEmpty()) {
                return;
            }
            mail.forEach(Runnable::run);
        }
        throw new AssertionError("hellos answer each other without end");
    }

    private void deliver(Frame frame, int to) {
        if (up[to] != null) {
            up[to].hello(
                    frame.from(), frame.token(), (Frame.Hello) frame.parts().get(0), highest[to]);
        }
    }

    @Test
    void a_new_process_waits_for_all_others_and_keeps_nothing_until_then() {
        start(0);
        start(1);
        talk();
        assertThat(up[0].isAdmitted()).isFalse();
        assertThat(up[0].toKeep()).isEmpty();

        highest[0] = 50;
        start(2);
        talk();

        assertThat(up).allMatch(it -> it.isAdmitted() && it.floor() == 0);
    }

    @Test
    void one_that_has_lost_its_journal_stays_above_what_any_other_has_heard_of() {
        startAll();
        Token old = up[2].token(0);
        highest[0] = 7;
        highest[1] = 9;
        start(1, up[1].toKeep().orElseThrow());

        start(2);
        talk();

        assertThat(up[2].floor()).isEqualTo(9);
        assertThat(up[1].floor()).isZero();
        assertThat(up[0].proves(2, old)).isFalse();
        assertThat(up[0].proves(2, up[2].token(0))).isTrue();
    }

    @Test
    void a_journal_that_was_replaced_cannot_come_back() {
        startAll();
        byte[] old = up[2].toKeep().orElseThrow();
        start(2);
        talk();

        start(2, old);

        assertThatThrownBy(this::talk).hasMessageContaining("has known p2 with another journal");
        assertThat(up[2].isLinked(0) || up[2].isLinked(1)).isFalse();
    }

    @Test
    void a_first_start_that_is_none_is_found_out_by_who_knew_the_process() {
        startAll();
        highest[1] = 1;
        up[2] = new Admission(3, 2, "the group", new byte[0], true, random, notices::add);

        assertThatThrownBy(this::talk).hasMessageStartingWith("p1 has known p2 with another journal");
    }

    @Test
    void the_token_of_one_process_does_not_speak_for_another() {
        startAll();
        Token genuine = up[0].token(1);

        up[0].hello(1, up[2].token(0), new Frame.Hello(new Token(1, 1), "the group", 99, 0, 0), 5);

        assertThat(up[0].proves(1, up[2].token(0))).isFalse();
        assertThat(up[0].token(1)).isEqualTo(genuine);
        assertThat(notices).isEmpty();
    }

    @Test
    void other_code_is_refused_with_both_identities() {
        startAll();
        up[2] = new Admission(3, 2, "another", new byte[0], true, random, notices::add);
        talk();

        assertThat(up[2].isLinked(0)).isFalse();
        assertThat(notices)
                .contains(
                        "refuses p2: p2 runs another, and p0 runs the group; give all members the same file and the same classes");
    }
}
