package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under load, a process that has sent nothing yet waits for its own coordinator, and for no other distant peer. */
@Tag("medium")
class AwaitedCoordinatorTest {
    private static final int RATE = 50;

    /** All decide what a coordinator announces. The first coordinator is p2. */
    public static class Announcement extends CoordinatedProcess<Integer, Integer> {
        @Override
        public Pid coord() {
            return announcer();
        }

        Pid announcer() {
            return rotating(phase() + 2);
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Announce());
        }

        final class Announce extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (id().equals(announcer())) {
                    out.broadcast(1);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (enough(in)) {
                    decide(1);
                }
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return in.has(announcer());
            }
        }
    }

    /** Its coord() throws, as before an election. Its rounds never call that method. */
    public static final class Unelected extends Announcement {
        Optional<Pid> leader = Optional.empty();

        @Override
        public Pid coord() {
            return leader.orElseThrow();
        }
    }

    /** The same, with a failed assertion. */
    public static final class Asserting extends Announcement {
        @Override
        public Pid coord() {
            throw new AssertionError("no leader yet");
        }
    }

    /** The seconds of load that lack a result at some live process. */
    private static double backlog(Supplier<Announcement> algorithm, String distant, String... lines) {
        String delay = "delay: 5ms + " + distant + " -> all 600ms";
        String[] all = Stream.concat(Stream.of(delay), Stream.of(lines)).toArray(String[]::new);
        LoadedGroup<?> group = LoadedGroup.of(Schedules.setting(Protocol.of(algorithm), 5, all));
        group.load(RATE);
        group.runUntil(10);
        return (double) group.open() / RATE;
    }

    @Test
    void a_distant_p0_does_not_delay_the_change_from_a_crashed_coordinator() {
        assertThat(backlog(Announcement::new, "p0", "crash: p2@3s")).isLessThan(0.3);
    }

    @Test
    void a_distant_coordinator_is_waited_for() {
        assertThat(backlog(Announcement::new, "p2")).isBetween(0.4, 1.0);
    }

    @Test
    void a_coordinator_that_is_not_defined_yet_fails_no_process() {
        assertThat(backlog(Unelected::new, "p0", "crash: p2@3s", "suspect-after: 2s"))
                .isLessThan(0.3);
        assertThat(backlog(Asserting::new, "p0", "crash: p2@3s", "suspect-after: 2s"))
                .isLessThan(0.3);
    }
}
