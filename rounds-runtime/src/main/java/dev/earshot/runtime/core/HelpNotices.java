package dev.earshot.runtime.core;

import dev.earshot.runtime.progress.RuntimeRule;
import org.jspecify.annotations.NullMarked;

/** Tells the effects of each rule that acts in an instance, once. */
@NullMarked
final class HelpNotices {
    private final Effects effects;

    /** A bit for each rule that has been told, at its ordinal. */
    private int told;

    HelpNotices(Effects effects) {
        this.effects = effects;
    }

    /** Another instance begins. */
    void clear() {
        told = 0;
    }

    void report(RuntimeRule rule) {
        int bit = 1 << rule.ordinal();
        if ((told & bit) == 0) {
            told |= bit;
            effects.helped(rule);
        }
    }
}
