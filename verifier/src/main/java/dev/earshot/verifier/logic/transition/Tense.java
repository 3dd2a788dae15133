package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** When a state function is looked at. */
public enum Tense {
    /** In the initial state: {@code x0}. */
    INITIAL,
    /** At the start of the round at hand: {@code x}. */
    NOW,
    /** At the end of the round at hand: {@code x'}. */
    AFTER;

    private final ConcurrentMap<Function, Function> known = new ConcurrentHashMap<>();

    /** The state function, declared for the start of a round, at this moment. */
    public Function of(Function now) {
        // validation asks very often, and computeIfAbsent locks where keys collide
        Function function = this == NOW ? now : known.get(now);
        return function != null ? function : known.computeIfAbsent(now, this::declared);
    }

    private Function declared(Function now) {
        return this == INITIAL ? now.as(now.name() + "0", Role.INITIAL) : now.as(now.name() + "'", Role.STATE_PRIMED);
    }
}
