package dev.earshot.log.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.LogClient;
import dev.earshot.log.LogException;
import dev.earshot.log.Read;
import dev.earshot.log.Result;
import dev.earshot.log.history.Call;
import dev.earshot.log.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Clients that each have one call at a time. They call only {@link #during} something, so that the length of a history
 * follows from its faults, and not from the speed of the machine.
 */
final class Clients implements AutoCloseable {
    static final List<String> KEYS = List.of("a", "b", "c");

    private static final int COUNT = 6;
    private static final int WRITES = 20;
    private static final int VALUES = 5;

    /** What happens while calls are under way. */
    interface Action {
        void run() throws Exception;
    }

    final History history = new History();
    private final List<LogClient> clients = new ArrayList<>();
    private final List<Integer> idle = new ArrayList<>();
    private final SplittableRandom random;
    private boolean isOpen;
    private int invoked;

    /** How many writes from this number on were acknowledged. */
    private int countsFrom;

    private int acknowledged;
    private @Nullable Throwable unexpected;

    /** They give up soon, so that some outcomes are unknown. */
    Clients(List<String> addresses, long seed) {
        random = new SplittableRandom(seed);
        List<String> order = new ArrayList<>(addresses);
        for (int i = 0; i < COUNT; i++) {
            Collections.rotate(order, 1);
            clients.add(LogClient.builder()
                    .patience(Duration.ofMillis(i % 2 == 0 ? 5000 : 700))
                    .notices(line -> {})
                    .connect(List.copyOf(order), MemberMain.LOG));
            idle.add(i);
        }
    }

    /** Acts while clients call, and waits until writes that began afterwards are acknowledged. */
    void during(String what, Action action) throws Exception {
        synchronized (this) {
            isOpen = true;
            List<Integer> starting = List.copyOf(idle);
            idle.clear();
            starting.forEach(this::call);
        }
        awaitWrites("before " + what);
        action.run();
        awaitWrites("after " + what);
        synchronized (this) {
            isOpen = false;
        }
    }

    private synchronized void awaitWrites(String when) throws InterruptedException {
        countsFrom = invoked;
        acknowledged = 0;
        long end = System.nanoTime() + Cluster.PATIENCE.toNanos();
        while (acknowledged < WRITES && unexpected == null && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        assertThat(unexpected).isNull();
        assertThat(acknowledged).as("acknowledged writes %s", when).isGreaterThanOrEqualTo(WRITES);
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void call(int client) {
        String key = KEYS.get(random.nextInt(KEYS.size()));
        Call call = switch (random.nextInt(5)) {
            case 0, 1 -> Call.read(key);
            case 2 -> Call.compareAndSet(key, value(), value());
            default -> Call.write(key, value());
        };
        int number = history.invoke(client, call);
        invoked = number + 1;
        CompletableFuture<Result<byte[]>> outcome = call.kind() == Call.Kind.READ
                ? clients.get(client).query(random.nextBoolean() ? Read.LINEARIZABLE : Read.LEASE, Registers.bytes(key))
                : clients.get(client).append(Registers.command(number, call));
        outcome.whenComplete((result, failure) -> completed(client, number, call, result, failure));
    }

    private String value() {
        return Integer.toString(random.nextInt(VALUES));
    }

    private synchronized void completed(
            int client, int number, Call call, @Nullable Result<byte[]> result, @Nullable Throwable failure) {
        boolean writes = call.kind() != Call.Kind.READ;
        if (result != null) {
            history.ok(number, Registers.text(result.value()));
            acknowledged += writes && number >= countsFrom ? 1 : 0;
        } else if (!(failure instanceof LogException refusal)) {
            unexpected = failure;
        } else if (writes && refusal.mayHaveBeenApplied()) {
            history.unknown(number);
        } else {
            history.fail(number);
        }
        notifyAll();
        if (isOpen && unexpected == null) {
            call(client);
        } else {
            idle.add(client);
        }
    }

    /** Ends the calls that are under way. */
    @Override
    public void close() {
        synchronized (this) {
            isOpen = false;
        }
        clients.forEach(LogClient::close);
    }
}
