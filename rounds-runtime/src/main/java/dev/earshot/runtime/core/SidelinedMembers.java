package dev.earshot.runtime.core;

import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.PidSet;
import org.jspecify.annotations.NullMarked;

/**
 * The members that one instance does without. Like suspicion, that only makes heard-of sets smaller.
 *
 * <p>The set is taken when the instance begins, so that the processes of an instance mostly agree on it. It grows only when a
 * round has gone wrong anyway.
 */
@NullMarked
final class SidelinedMembers {
    private final Rounds<?> rounds;
    private final ProcessContext<?> context;
    private final HelpNotices help;
    private PidSet members = PidSet.empty();

    SidelinedMembers(Rounds<?> rounds, ProcessContext<?> context, HelpNotices help) {
        this.rounds = rounds;
        this.context = context;
        this.help = help;
    }

    /** Whether the rule is on, and the kind of rounds and the policy allow it. Liars could complain of the honest. */
    static boolean isOnIn(ProcessContext<?> context) {
        return context.regime.has(RuntimeRule.SIDELINE)
                && context.hasFlowControl()
                && context.suspicion.horizon > 0
                && !context.protocol.isAltered();
    }

    /** Another instance begins. */
    void clear() {
        members = PidSet.empty();
    }

    /** Adds those that are sidelined now. */
    void update() {
        if (!context.sidelining.sidelined().isSubsetOf(members)) {
            members = members.or(context.sidelining.sidelined());
            help.report(RuntimeRule.SIDELINE);
            rounds.effects.sidelines(members);
        }
    }

    /** The instance has timed out or decided, after running for so many nanoseconds. */
    void noteDuration(long nanos) {
        context.sidelining.waited(nanos);
    }

    /**
     * Whether the current round does without them. They count again if they and the suspects are half of the group. They also
     * count once every process has had a phase, and in timed rounds, so the promise of progress does not rest on this rule.
     */
    private boolean apply() {
        return !members.isEmpty()
                && rounds.current < context.suspicion.horizon
                && !rounds.afterwards.isQuiet()
                && !rounds.hasFallenBack()
                && context.suspicion.applies(members.or(rounds.effects.suspected()));
    }

    /** Whether the current round waits only because of them, and so may close. */
    boolean holdUp(Inbox inbox) {
        return coordinate() || areAllThatIsMissing(inbox);
    }

    /** Whether one of them coordinates the current round, which then sends nothing and closes at once. */
    boolean coordinate() {
        return apply() && rounds.isCoordinatorIn(members);
    }

    /** Whether each other process has its result, is one of them, or is suspected. */
    boolean areAllThatWork() {
        if (members.isEmpty()) {
            return false;
        }
        PidSet missed = members.or(rounds.effects.suspected());
        return context.suspicion.applies(missed) && context.suspicion.areOthersDone(missed, rounds.others);
    }

    /** Whether the round lacks only them, and has heard more than two thirds, which OneThirdRule needs. */
    private boolean areAllThatIsMissing(Inbox inbox) {
        return apply()
                && 3 * inbox.size() > 2 * context.n
                && inbox.heard().or(members).or(rounds.effects.suspected()).size() == context.n;
    }
}
