package dev.earshot.runtime.identity;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.types.TypeResolver;
import dev.earshot.specs.types.ValueType;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Looks for a run in which fewer than half of the processes get a result without the others, as the coordinator of
 * two-phase commit does when it aborts. No claim of a specification excludes that. The runs are a sample, and no proof.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
public final class MinorityRuns<P extends RoundProcess<?, ?>> {
    private static final int RUNS = 64;
    private static final int ROUNDS = 64;

    private final Protocol<P> protocol;
    private final int n;

    private MinorityRuns(Protocol<P> protocol, int n) {
        this.protocol = protocol;
        this.n = n;
    }

    /** Whether a minority gets a result in one of the runs, or no run can be completed. */
    public static boolean mayDecide(Protocol<?> protocol, int n) {
        // made-up inputs can make code hang
        return CompletableFuture.supplyAsync(new MinorityRuns<>(protocol, n)::search, MinorityRuns::startDaemon)
                .exceptionally(failure -> true)
                .completeOnTimeout(true, BehaviourHash.PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static void startDaemon(Runnable work) {
        Thread thread = new Thread(work, "earshot-minorities");
        thread.setDaemon(true);
        thread.start();
    }

    private boolean search() {
        ValueType input = TypeResolver.of(protocol.type(), Integer.class).input();
        int failed = 0;
        for (int seed = 0; seed < RUNS; seed++) {
            try {
                if (decides(minority(input, new SplitMix64(seed)))) {
                    return true;
                }
            } catch (RuntimeException | AssertionError refusedInput) {
                failed++;
            }
        }
        return failed == RUNS;
    }

    /** A random largest minority, by the indices of its processes. */
    private SortedMap<Integer, ProcessHost<P>> minority(ValueType input, SplitMix64 dice) {
        var inputs = BehaviourInputs.of(input, n, n, dice, () -> {});
        SortedMap<Integer, ProcessHost<P>> hosts = new TreeMap<>();
        for (int p : Arrays.copyOf(dice.permutation(n), (n - 1) / 2)) {
            ProcessHost<P> host = protocol.host(
                    n, Pid.of(p), number -> Pid.of(Math.floorMod(number, n)), (process, when) -> dice.oneIn(2));
            host.init(inputs.get(p));
            hosts.put(p, host);
        }
        return hosts;
    }

    private boolean decides(SortedMap<Integer, ProcessHost<P>> hosts) {
        for (int round = 0; round < ROUNDS; round++) {
            if (hosts.values().stream().anyMatch(host -> host.output().isPresent())) {
                return true;
            }
            step(hosts);
        }
        return false;
    }

    /** All hear each other. A process that would wait for more leaves the run. */
    private void step(SortedMap<Integer, ProcessHost<P>> hosts) {
        SortedMap<Integer, Outbox.Outgoing<Object>> sent = new TreeMap<>();
        hosts.forEach((p, host) -> host.send(sent.computeIfAbsent(p, any -> new Outbox.Outgoing<>(n))));
        protocol.spec()
                .enforced()
                .ifPresent(enforced ->
                        hosts.values().removeIf(host -> !enforced.claim().holds(host.process(), sent.size())));
        hosts.forEach((p, host) -> {
            Mailbox.Incoming<Object> incoming = new Mailbox.Incoming<>(n);
            sent.forEach((from, out) -> Optional.ofNullable(out.to(p)).ifPresent(it -> incoming.put(from, it)));
            host.update(incoming.mailbox());
        });
    }
}
