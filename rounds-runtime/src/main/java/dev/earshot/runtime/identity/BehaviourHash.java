package dev.earshot.runtime.identity;

import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;

/**
 * What an algorithm does in a fixed set of {@linkplain BehaviourRun runs}: a hash of all initial states, and one of each
 * round. The first hash that differs names the round whose code differs.
 *
 * <p><b>The recipe is frozen.</b> Journals store its hashes, so any change to a number, an order or a draw here, or in
 * the classes that this one uses, would lock them all. A better recipe is written beside it, under another key.
 */
final class BehaviourHash {
    /** For code that hangs or is very slow. Giving up never makes two identities differ, so a clock does no harm. */
    static final int PATIENCE_SECONDS = 20;

    /** The patience if the runs may be waiting for a class that the caller initialises. */
    static final int BLOCKED_SECONDS = 2;

    /** The hashes: one of the initial states, and one of each round, where the last covers all later rounds. */
    static final int HASHES = 24;

    private static final int WORK = 1 << 20;
    private static final int LONG_RUN = 96;
    private static final long STACK_BYTES = 1 << 20;

    private final Protocol<?> protocol;
    private final BehaviourRun.Types types;
    private final int n;
    private final int runs;
    private final ValueHasher hasher = new ValueHasher();
    private final long[] hashes = new long[HASHES];
    private boolean started;
    private boolean failedAssertion;

    private BehaviourHash(Protocol<?> protocol, int n, Class<?> values) {
        this.protocol = protocol;
        this.types = BehaviourRun.Types.of(protocol, values);
        this.n = n;
        this.runs = Math.max(16, 192 / Math.max(3, n));
    }

    /** The entry of an identity: the hashes, or the reason why there are none. */
    static Map.Entry<String, String> of(Protocol<?> protocol, int n, Class<?> values, Duration patience) {
        CompletableFuture<Map.Entry<String, String>> entry = new CompletableFuture<>();
        WaitingCaller caller = new WaitingCaller();
        Optional<Class<?>> needed = caller.initialising.stream()
                .filter(type -> CodeIdentity.classes(protocol.type()).contains(type))
                .findFirst();
        // on the caller's thread, a constructor could read static fields of that class before they have their values
        boolean asksCaller = !caller.initialising.isEmpty() && needed.isEmpty();
        Runnable work = () -> {
            try {
                entry.complete(observed(asksCaller ? caller.making(protocol) : protocol, n, values));
            } catch (RuntimeException | Error e) {
                entry.complete(
                        unknown("its fixed runs ended with " + e.getClass().getSimpleName()));
            }
        };
        Thread thread = new Thread(null, work, "earshot-identity", STACK_BYTES);
        thread.setDaemon(true);
        thread.start();
        Optional<Map.Entry<String, String>> result =
                caller.await(entry, needed.isPresent() ? Duration.ofSeconds(BLOCKED_SECONDS) : patience);
        thread.interrupt();
        return result.orElseGet(
                () -> unknown(needed.or(() -> caller.initialising.stream().findFirst())
                        .map(type -> "its fixed runs do not end during the static initialiser of " + type.getName()
                                + "; start the member outside it")
                        .orElse("its fixed runs take more than " + patience.toSeconds() + " s")));
    }

    private static Map.Entry<String, String> observed(Protocol<?> protocol, int n, Class<?> values) {
        // the value type may refuse all that is made up, and a generic algorithm does as well with numbers
        for (Class<?> tried : List.of(values, Integer.class)) {
            BehaviourHash all = new BehaviourHash(protocol, n, tried);
            int repeated = all.runs / 4;
            all.run(0, repeated);
            BehaviourHash again = new BehaviourHash(protocol, n, tried);
            again.run(0, repeated);
            if (!Arrays.equals(all.hashes, again.hashes)) {
                return unknown("it is not deterministic");
            }
            all.run(repeated, all.runs);
            if (all.failedAssertion) {
                return unknown("an assertion fails in its fixed runs, so they depend on -ea");
            }
            if (all.started) {
                return Map.entry(IdentityKeys.BEHAVIOUR, all.text());
            }
        }
        return unknown("it accepts none of the made-up inputs");
    }

    static Map.Entry<String, String> unknown(String reason) {
        return Map.entry(IdentityKeys.NO_BEHAVIOUR, reason);
    }

    /** The first round, counted from 1, whose hashes differ; 0 for the initial states. */
    static int firstDifference(String hashes, String others) {
        return Arrays.mismatch(hashes.split(" ", -1), others.split(" ", -1));
    }

    /** Each run has its own dice and budget, so that a difference in one round shows in no earlier round of any run. */
    private void run(int first, int end) {
        for (int number = first; number < end; number++) {
            hasher.allow(WORK / runs);
            BehaviourRun<?> run = new BehaviourRun<>(protocol, types, n, new SplitMix64(number), hasher);
            add(0, run.start());
            started |= run.hasStarted();
            int rounds = Math.max(
                    number % 16 == 1 ? LONG_RUN : 8, 4 * types.messages().size());
            for (int round = 1; round <= rounds && run.hasStarted() && !hasher.isExhausted(); round++) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new IllegalStateException("nobody waits for these runs");
                }
                add(Math.min(round, HASHES - 1), run.next());
            }
            failedAssertion |= run.hasFailedAssertion();
        }
    }

    private void add(int place, long hash) {
        hashes[place] = SplitMix64.mix(hashes[place], hash);
    }

    private String text() {
        StringJoiner text = new StringJoiner(" ");
        for (long hash : hashes) {
            text.add(HexFormat.of().toHexDigits((int) hash));
        }
        return text.toString();
    }
}
