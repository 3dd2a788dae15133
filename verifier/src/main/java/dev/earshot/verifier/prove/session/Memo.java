package dev.earshot.verifier.prove.session;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/**
 * Computes each answer once. The first caller does the work; concurrent callers with the same question wait for that
 * answer only.
 */
public final class Memo<K, V> {
    private final Map<K, FutureTask<V>> known = new ConcurrentHashMap<>();
    private final Function<K, V> work;

    /** Answers by this function. */
    public Memo(Function<K, V> work) {
        this.work = work;
    }

    /** Whether the question has been asked. */
    public boolean has(K question) {
        return known.containsKey(question);
    }

    /** The answer to the question. */
    public V of(K question) {
        FutureTask<V> mine = new FutureTask<>(() -> work.apply(question));
        FutureTask<V> first = known.putIfAbsent(question, mine);
        if (first == null) {
            mine.run();
        }
        return Workers.result(first == null ? mine : first);
    }
}
