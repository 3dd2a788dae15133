package dev.earshot.runtime.core;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import org.jspecify.annotations.NullMarked;

/**
 * The processes that the state of one process may depend on. A message of the first round depends only on its sender. A
 * later message may depend on all, and so may a state that was stored after the first round.
 */
@NullMarked
final class ResultSources {
    private final PidSet self;
    private final PidSet all;
    private PidSet sources;

    ResultSources(Pid self, int n) {
        this.self = PidSet.of(self);
        this.all = PidSet.all(n);
        this.sources = this.self;
    }

    /** The process has got a message, or has resumed its own state, of this round. */
    void add(int from, int round) {
        sources = round == 0 ? sources.with(Pid.of(from)) : all;
    }

    PidSet get() {
        return sources;
    }

    void clear() {
        sources = self;
    }
}
