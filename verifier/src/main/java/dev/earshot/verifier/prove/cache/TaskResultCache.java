package dev.earshot.verifier.prove.cache;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Prover.Patience;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The store as one verification sees it: the results that earlier verifications have for its tasks. Any number of
 * threads may use it.
 */
@NullMarked
public final class TaskResultCache {
    private static final String FORMAT = "earshot-task/1";

    private final ProofStore store;
    private final BooleanSupplier isCutShort;
    private final CacheKeys keys;
    private final AttemptTrace attempts;

    /** The keys whose results were traced; a result can be asked for several times. */
    private final Set<String> recalled = ConcurrentHashMap.newKeySet();
    /** Which of two tasks with one key ends first depends on timing, so neither takes the other's result. */
    private final Set<String> made = ConcurrentHashMap.newKeySet();

    /**
     * That an obligation was proved, after small groups showed no counterexample and its premises possible.
     *
     * @param alternative the index of the sequent that was proved
     * @param isLong whether it took a long attempt, so that it counts only while the budget allows one
     * @param hasGap whether the search of some small group gave up
     */
    public record Proof(long effort, int alternative, boolean isLong, boolean hasGap) {}

    /**
     * A view of the store.
     *
     * @param isCutShort whether a cancellation or the clock may have ended a task early; nothing is stored from then on
     */
    public TaskResultCache(ProofStore store, BooleanSupplier isCutShort) {
        this(store, isCutShort, AttemptTrace.none());
    }

    /** The same, which traces each result that it finds. */
    @SuppressWarnings("exports")
    public TaskResultCache(ProofStore store, BooleanSupplier isCutShort, AttemptTrace attempts) {
        this.attempts = attempts.at(Attempt.Stage.VERIFICATION);
        this.store = store;
        this.isCutShort = isCutShort;
        this.keys = new CacheKeys(store.ignored());
    }

    /** Hashes Earshot's own code, which every key needs, so that another thread need not. */
    public void prepare() {
        if (!store.isNone()) {
            ProverCode.fingerprint();
        }
    }

    /**
     * The entry of a task.
     *
     * @param type that of its result, which also tells the kinds of task apart
     * @param inputs everything that the result depends on, besides Earshot, the solver and the JVM; not asked for if
     *     nothing is stored
     */
    public <R extends Record> Entry<R> of(Class<R> type, Supplier<List<?>> inputs) {
        return of(type, "", inputs);
    }

    /** The same for a task that is traced with a subject. The key does not depend on that. */
    public <R extends Record> Entry<R> of(Class<R> type, String subject, Supplier<List<?>> inputs) {
        Optional<String> key = store.isNone()
                ? Optional.empty()
                : ProverCode.fingerprint().flatMap(code -> keys.of(List.of(FORMAT, code, type, inputs.get())));
        return new Entry<>(type, subject, key);
    }

    /** The entry of the proof of an obligation. */
    public Entry<Proof> ofProof(ProofObligation obligation, Settings settings, Patience patience) {
        return of(
                Proof.class,
                obligation.name(),
                () -> List.of(
                        obligation.kind(), obligation.alternatives(), obligation.consistent(), settings, patience));
    }

    /** What stands for a formula in a stored result; empty if it has free variables, or cannot be identified. */
    public Optional<String> hashOf(Term formula) {
        return formula.free().isEmpty() ? keys.of(List.of(formula)) : Optional.empty();
    }

    /** The place of one task's result. */
    public final class Entry<R extends Record> {
        private final Class<R> type;
        private final String subject;
        private final Optional<String> key;

        private Entry(Class<R> type, String subject, Optional<String> key) {
            this.subject = subject;
            this.type = type;
            this.key = key;
        }

        Optional<String> key() {
            return key;
        }

        /** Whether a result would be stored. */
        public boolean isStored() {
            return key.isPresent();
        }

        /** The result of an earlier verification. */
        public Optional<R> find() {
            return find(any -> true);
        }

        /** The same, if it fits. */
        public Optional<R> find(Predicate<R> fits) {
            Optional<R> found = key.flatMap(it -> store.read(it).filter(text -> !made.contains(it)))
                    .flatMap(text -> RecordCodec.read(type, text))
                    .filter(fits);
            if (attempts.isOn() && found.isPresent() && recalled.add(key.orElseThrow())) {
                String task = type.getName().substring(type.getName().lastIndexOf('.') + 1);
                attempts.add(Attempt.Kind.CACHE, task.replace('$', '.'), subject, Attempt.Result.CACHED, 0);
            }
            return found;
        }

        /** Stores the result, and returns it. */
        public R keep(R result) {
            if (key.isPresent() && !isCutShort.getAsBoolean()) {
                made.add(key.get());
                store.write(key.get(), RecordCodec.write(result));
            }
            return result;
        }

        /** The stored result, or else that of the task, which is stored. */
        public R orElse(Supplier<R> task) {
            return find().orElseGet(() -> keep(task.get()));
        }
    }
}
