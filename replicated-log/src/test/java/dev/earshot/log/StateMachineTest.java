package dev.earshot.log;

import static dev.earshot.log.ConcatenatingMachine.bytes;
import static dev.earshot.log.Logs.append;
import static dev.earshot.log.Logs.await;
import static dev.earshot.log.Logs.failure;
import static dev.earshot.log.Logs.quick;
import static dev.earshot.log.Logs.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the log does to a state machine, and what it does when one throws. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StateMachineTest {
    @Test
    @Tag("slow")
    void a_member_whose_restore_throws_an_error_at_the_start_takes_no_part(@TempDir Path folder) {
        try (LocalGroup group = quick().directory(folder).snapshotBytes(1).local(3)) {
            List<ReplicatedLog<ConcatenatingMachine>> logs = group.open("a", ConcatenatingMachine::new);
            append(logs.get(2), "a");
            await(logs.get(2), status -> status.snapshotSlot() > 0);
            ConcatenatingMachine broken = new ConcatenatingMachine() {
                @Override
                public void restore(InputStream in) {
                    throw new NoClassDefFoundError("planted");
                }
            };

            ReplicatedLog<ConcatenatingMachine> stopped = group.restart(2).open("a", broken);
            append(logs.get(0), "b");

            assertThat(failure(stopped.stopped())).hasMessageContaining("failed to restore");
            assertThat(broken.text()).isEmpty();
            assertThat(text(group.restart(2).open("a", new ConcatenatingMachine())))
                    .isEqualTo("ab");
        }
    }

    @Test
    void an_error_of_apply_stops_its_log_only() {
        try (LocalGroup group = quick().local(1)) {
            ReplicatedLog<ConcatenatingMachine> other = group.host(0).open("other", new ConcatenatingMachine());
            ReplicatedLog<ConcatenatingMachine> log = group.host(0).open("a", new ConcatenatingMachine() {
                @Override
                public byte[] apply(byte[] command) {
                    throw new ExceptionInInitializerError("planted");
                }
            });

            assertThat(failure(log.append(bytes("a")))).hasMessageContaining("planted");
            assertThat(append(other, "b")).isEqualTo(1);
        }
    }

    @Test
    void a_machine_that_cannot_read_a_fetched_snapshot_stops_its_log_only() {
        try (LocalGroup group = quick().snapshotBytes(1).local(1)) {
            append(group.host(0).open("a", new ConcatenatingMachine()), "a");
            LogHost host = group.add();
            ReplicatedLog<ConcatenatingMachine> log = host.open("a", new ConcatenatingMachine() {
                @Override
                public void restore(InputStream in) throws IOException {
                    throw new EOFException("planted");
                }
            });

            assertThat(failure(log.stopped())).hasMessageContaining("the state machine failed to restore");
            assertThat(host.stopped()).isNotDone();
        }
    }

    @Test
    void a_member_that_is_restored_gets_the_same_calls_of_advance_as_the_others() {
        try (LocalGroup group = quick().snapshotBytes(1).local(1)) {
            ReplicatedLog<ConcatenatingMachine> first = group.host(0).open("a", new Ticking());
            append(first, "a");

            ReplicatedLog<ConcatenatingMachine> restored = group.add().open("a", new Ticking());

            assertThat(text(restored)).isEqualTo(text(first)).isEqualTo(".a");
        }
    }

    /** Does a piece of work whenever it is given the time. */
    private static final class Ticking extends ConcatenatingMachine {
        @Override
        public void advance(long millis) {
            text.append('.');
        }
    }
}
