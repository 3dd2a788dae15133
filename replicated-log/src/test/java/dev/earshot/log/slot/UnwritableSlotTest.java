package dev.earshot.log.slot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogHost;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.example.Counter;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A value that cannot be sent or stored fails its slot, and the other logs of the host go on. */
@Timeout(600)
class UnwritableSlotTest {
    enum Fault {
        COMPARATOR("the comparator of a sorted collection cannot be stored"),
        VIEW("holds a view of another collection"),
        LARGE_MESSAGE("a message has 1200003 bytes");

        final String cause;

        Fault(String cause) {
            this.cause = cause;
        }
    }

    /** A protocol cannot know its log, so the test switches the fault on and off. */
    private static final AtomicReference<Fault> FAULT = new AtomicReference<>();

    @TempDir
    Path folder;

    static final class Careless<V> extends FastPathsTest.Base<V> {
        Set<String> names = new TreeSet<>();

        @Override
        protected List<Round<?>> rounds() {
            List<Round<?>> rounds = new ArrayList<>(super.rounds());
            rounds.add(1, new Chat());
            return rounds;
        }

        @Override
        void proposed(Mailbox<V> in) {
            super.proposed(in);
            if (FAULT.get() == Fault.COMPARATOR) {
                names = new TreeSet<>(Comparator.comparing(String::length));
            } else if (FAULT.get() == Fault.VIEW) {
                names = new HashMap<String, Integer>().keySet();
            }
        }

        final class Chat extends FromCoordinator<String> {
            @Override
            public void send(Outbox<String> out) {
                if (id() == coord()) {
                    out.broadcast(FAULT.get() == Fault.LARGE_MESSAGE ? "x".repeat(600_000) : "");
                }
            }

            @Override
            public void update(Mailbox<String> in) {}
        }
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("FutureReturnValueIgnored")
    void the_member_names_the_cause_and_serves_its_other_logs(Fault fault) throws InterruptedException {
        BlockingQueue<String> notices = new LinkedBlockingQueue<>();
        LogHost.Builder hosts = LogHost.builder()
                .protocol(Protocol.of(Careless<Object>::new))
                .directory(folder)
                .timeout(Duration.ofSeconds(3))
                .patience(Duration.ofMinutes(5))
                .notices(notices::add);
        try (LocalGroup group = hosts.local(3)) {
            ReplicatedLog<Counter> struck = group.open("a", Counter::new).get(0);
            ReplicatedLog<Counter> other = group.open("b", Counter::new).get(0);
            struck.append(new byte[] {1}).join();
            other.append(new byte[] {1}).join();

            FAULT.set(fault);
            struck.append(new byte[] {1});
            String notice = notices.take();
            while (!notice.contains("log a: this member takes no further part in slot")) {
                notice = notices.take();
            }
            FAULT.set(null);

            assertThat(notice).contains(fault.cause);
            assertThat(other.append(new byte[] {1}).join().index()).isEqualTo(2);
        } finally {
            FAULT.set(null);
        }
    }
}
