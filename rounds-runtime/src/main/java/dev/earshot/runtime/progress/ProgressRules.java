package dev.earshot.runtime.progress;

import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundPredicate.HeardOfForm.DependsOn;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;

/**
 * The progress rules that follow from an algorithm and a policy.
 *
 * @param timing which rounds are timed
 * @param switches the rules that are switched on
 * @param isSynchronous whether a late message can make the algorithm's result wrong
 * @param liars how many of the others may lie about their rounds and results
 * @param isScripted whether the process follows a script, which alone closes its rounds
 */
public record ProgressRules(
        int n, Timing timing, RuleSet switches, boolean isSynchronous, int liars, boolean isScripted) {
    /** Which rounds are timed. */
    public enum Timing {
        /** None: the policy has chosen other rules. */
        NEVER,
        /** All, once an instance has taken too long. */
        AS_FALLBACK,
        /** All from the start, on the clocks of {@link SynchronousRounds}. */
        ALWAYS
    }

    /** The rules for a process that follows a script. */
    public static ProgressRules scripted(int n) {
        return new ProgressRules(
                n, Timing.NEVER, RuleSet.PLAIN.with(RuntimeRule.TELLING, RuntimeRule.QUIET), false, 0, true);
    }

    /** The rules for a group of n. */
    public static ProgressRules of(Protocol<?> protocol, int n, RoundPolicy policy) {
        RuleSet rules = RuleSet.of(policy);
        boolean synchronous = protocol.spec().synchrony() == Spec.Synchrony.SYNCHRONOUS;
        boolean hasTimedRounds = synchronous || rules.has(RuntimeRule.FALLBACK);
        return new ProgressRules(
                n,
                hasTimedRounds ? timing(policy, synchronous) : Timing.NEVER,
                rules,
                synchronous,
                liars(protocol, n),
                false);
    }

    /** Whether the rule is switched on. */
    public boolean has(RuntimeRule rule) {
        return switches.has(rule);
    }

    private static Timing timing(RoundPolicy policy, boolean synchronous) {
        if (policy.synchroniser().isPresent() || !policy.catchUp().equals(CatchUp.swift())) {
            return Timing.NEVER;
        }
        return switch (policy.closing().rule()) {
            case ENOUGH, ALL -> synchronous ? Timing.ALWAYS : Timing.AS_FALLBACK;
            case TIMEOUT_ONLY -> synchronous ? Timing.ALWAYS : Timing.NEVER;
            case COORDINATOR, FIRST, MORE_THAN -> synchronous ? Timing.NEVER : Timing.AS_FALLBACK;
        };
    }

    /** The largest number of liars, or of altered messages to one process, that an assumption allows. */
    public static <P extends RoundProcess<?, ?>> int liars(Protocol<P> protocol, int n) {
        int most = 0;
        for (Spec.Assumption<P> assumption : protocol.spec().assumptions()) {
            var bound = assumption
                    .named()
                    .filter(ProgressRules::boundsLiars)
                    .flatMap(it -> it.form().number());
            if (bound.isPresent()) {
                P process = protocol.host(n, Pid.of(0), Coordinators.rotating(n), Coins.none())
                        .process();
                most = Math.max(most, bound.get().of(process));
            }
        }
        return Math.min(most, n - 1);
    }

    /** The numbers of the other predicates on altered messages are lower bounds on what arrives unaltered. */
    private static boolean boundsLiars(RoundPredicate<?> predicate) {
        return predicate.isAboutAltered()
                && (predicate.toleratesLoss() || predicate.form().dependsOn() == DependsOn.ALIVE);
    }

    /** Whether every round says to whom it sends nothing, so that silence is not taken for a crash. */
    public boolean announcesAlways() {
        return isSynchronous;
    }

    /** Whether a member may hold back the timeouts of an instance, whose rounds then follow those of the others. */
    public boolean hasFlowControl(RoundPolicy policy) {
        return has(RuntimeRule.FLOW_CONTROL) && !isSynchronous && timing(policy, false) == Timing.AS_FALLBACK;
    }

    /** So many processes include more honest ones than there are liars, if the honest ones are that many. */
    public int quorum() {
        return Math.min(2 * liars + 1, n - liars);
    }
}
