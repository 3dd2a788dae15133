package dev.earshot.specs.lockstep;

import dev.earshot.specs.Global;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.parts.RoundScopedClaim;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Watches the claims of a specification on global states as they come.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
public final class ClaimWatch<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final List<Claim<P>> claims;
    private final Set<String> reached = new LinkedHashSet<>();
    /** For each claim, the number of states in which it was evaluated and held. */
    private final long[] held;

    /** Watches all claims of the algorithm's specification. */
    public ClaimWatch(Protocol<P> protocol) {
        this(protocol, name -> true);
    }

    /** Watches the claims whose names pass the filter. */
    ClaimWatch(Protocol<P> protocol, Predicate<String> watched) {
        this(
                protocol,
                protocol.spec().claims().stream()
                        .filter(claim -> watched.test(claim.name()))
                        .toList());
    }

    /** Watches these claims. */
    ClaimWatch(Protocol<P> protocol, List<Claim<P>> claims) {
        this.protocol = protocol;
        this.claims = claims;
        this.held = new long[claims.size()];
    }

    /**
     * The first claim that is false in the current state of the run, or across its last round.
     *
     * @throws dev.earshot.specs.ProtocolException if the code of a claim threw, or changed a state
     */
    public Optional<Violation> check(Lockstep<P> run) {
        Optional<Global<P>> before = run.hasStepped() ? Optional.of(run.before()) : Optional.empty();
        Object[][] kept = run.kept();
        Optional<Violation> found = look(run);
        if (run.change("a claim", kept).isPresent()) {
            refuse(run, before, kept);
        }
        return found;
    }

    /**
     * The same, followed by {@link GoodPhaseWatch#check}. The states are saved and compared once for both, since that
     * costs more than most claims.
     *
     * @hidden
     */
    @Internal
    public Optional<Violation> check(Lockstep<P> run, GoodPhaseWatch<P> phases) {
        Optional<Global<P>> before = run.hasStepped() ? Optional.of(run.before()) : Optional.empty();
        Object[][] kept = run.kept();
        Optional<Violation> found = look(run).or(() -> phases.look(run));
        if (run.change("a claim", kept).isPresent()) {
            ProtocolException ofPhases = run.change(phases.reader(), kept).orElseThrow();
            if (protocol.spec().terminations().isEmpty()) {
                refuse(run, before, kept);
            }
            refuseRepeated(run, before, kept);
            throw ofPhases;
        }
        return found;
    }

    /** As {@link #check(Lockstep)}, where the caller finds out whether a state was changed. */
    Optional<Violation> look(Lockstep<P> run) {
        if (run.real().isPresent()) {
            return checkReal(run);
        }
        return check(run.initial(), run.hasStepped() ? Optional.of(run.before()) : Optional.empty(), run.now());
    }

    private Optional<Violation> checkReal(Lockstep<P> run) {
        for (int i = 0; i < held.length; i++) {
            Claim<P> claim = claims.get(i);
            if (claim.kind() == Claim.Kind.REACHABLE) {
                if (!reached.contains(claim.name()) && check(claim, run).isEmpty()) {
                    reached.add(claim.name());
                }
            } else if (isAsked(protocol, claim, run.round(), true)) {
                Optional<Violation> violation = check(claim, run);
                if (violation.isPresent()) {
                    return violation;
                }
                held[i]++;
            }
        }
        return Optional.empty();
    }

    private Optional<Violation> checkReal(Claim<P> claim, Lockstep<P> run, ObservedStates<P> real) {
        Predicate<ObservedStates.Cut<P>> holds =
                cut -> holds(claim, run.initial(), Optional.of(cut.before()), cut.now());
        if (claim.kind() == Claim.Kind.REACHABLE) {
            return real.reaches(holds)
                    ? Optional.empty()
                    : Optional.of(new Violation(claim.name(), claim.where(), run.round(), List.of(), "not reached"));
        }
        return real.refuting(holds, claim.kind() == Claim.Kind.STEP).map(found -> {
            Violation it = explain(
                    claim,
                    run.initial(),
                    Optional.of(found.cut().before()),
                    found.cut().now());
            return new Violation(it.claim(), it.where(), it.round(), it.witnesses(), it.falsePart() + found.when());
        });
    }

    /** Refuses the claim that changed a state. */
    private void refuse(Lockstep<P> run, Optional<Global<P>> before, Object[][] kept) {
        refuseRepeated(run, before, kept);
        throw new ProtocolException("a claim of " + protocol.name() + " changed a state at the start of round "
                + run.round() + ", but not when it was evaluated again; claims must only read states");
    }

    /** Asks each claim again, and refuses the first that changes a state. */
    private void refuseRepeated(Lockstep<P> run, Optional<Global<P>> before, Object[][] kept) {
        for (Claim<P> claim : claims) {
            run.restore(kept);
            holds(claim, run.initial(), before, run.now());
            run.change("claim \"" + claim.name() + "\" at " + ProtocolException.place(claim.where()), kept)
                    .ifPresent(error -> {
                        throw error;
                    });
        }
    }

    /**
     * The first claim that is false now, or across the round from before, in the order stated.
     *
     * @throws dev.earshot.specs.ProtocolException if the code of a claim threw
     */
    public Optional<Violation> check(Global<P> initial, Optional<Global<P>> before, Global<P> now) {
        for (int i = 0; i < held.length; i++) {
            Claim<P> claim = claims.get(i);
            if (claim.kind() == Claim.Kind.REACHABLE) {
                if (!reached.contains(claim.name()) && holds(claim, initial, before, now)) {
                    reached.add(claim.name());
                }
            } else if (isAsked(protocol, claim, now.round(), before.isPresent())) {
                if (!holds(claim, initial, before, now)) {
                    return Optional.of(explain(claim, initial, before, now));
                }
                held[i]++;
            }
        }
        return Optional.empty();
    }

    /**
     * The violation if this claim is false in the current state of the run, or across its last round.
     *
     * @throws dev.earshot.specs.ProtocolException if the code of the claim threw
     */
    public Optional<Violation> check(Claim<P> claim, Lockstep<P> run) {
        if (run.real().isPresent()) {
            return checkReal(claim, run, run.real().get());
        }
        Optional<Global<P>> before = run.hasStepped() ? Optional.of(run.before()) : Optional.empty();
        return holds(claim, run.initial(), before, run.now())
                ? Optional.empty()
                : Optional.of(explain(claim, run.initial(), before, run.now()));
    }

    /**
     * The violation if a condition, named like a claim, is false of the state.
     *
     * @throws dev.earshot.specs.ProtocolException if the code of the condition threw
     */
    public Optional<Violation> check(String name, StackTraceElement where, StateClaim<P> condition, Global<P> state) {
        return Evaluation.holds(name, where, state.round(), () -> condition.holds(state))
                ? Optional.empty()
                : Optional.of(Evaluation.violation(protocol, name, where, state, state, () -> condition.holds(state)));
    }

    private boolean holds(Claim<P> claim, Global<P> initial, Optional<Global<P>> before, Global<P> now) {
        return Evaluation.holds(claim.name(), claim.where(), now.round(), () -> value(claim, initial, before, now));
    }

    /**
     * Whether a claim applies to a state. It does not if it is restricted to other rounds, or if it is a step claim and
     * no round came before. A claim is not known to hold where it does not apply.
     *
     * @param round the one that starts there, counted from 0
     * @param stepped whether the state before the last round is known
     */
    public static <P extends RoundProcess<?, ?>> boolean isAsked(
            Protocol<P> protocol, Claim<P> claim, int round, boolean stepped) {
        if (claim.kind() == Claim.Kind.STEP && !stepped) {
            return false;
        }
        List<Class<?>> rounds = protocol.rounds();
        RoundOrder order = protocol.roundOrder();
        RoundScopedClaim placed = RoundScopedClaim.of(claim);
        if (placed != null) {
            return placed.isAsked(order, round);
        }
        // the first phase starts as if after the last round of another
        boolean startsPhases = round == order.opening() && (round == 0 || claim.kind() != Claim.Kind.STEP);
        return claim.after().isEmpty()
                || (round > 0 && claim.after().contains(rounds.get(order.place(round - 1))))
                || (startsPhases && claim.after().contains(rounds.get(rounds.size() - 1)));
    }

    /** Whether the claim holds here; true where it does not apply. */
    private boolean value(Claim<P> claim, Global<P> initial, Optional<Global<P>> before, Global<P> now) {
        if (!isAsked(protocol, claim, now.round(), before.isPresent())) {
            return true;
        }
        if (claim instanceof Claim.OfState<P> state) {
            return state.claim().holds(now);
        }
        Claim.OfPair<P> pair = (Claim.OfPair<P>) claim;
        return pair.claim().holds(pair.kind() == Claim.Kind.STEP ? before.get() : initial, now);
    }

    private Violation explain(Claim<P> claim, Global<P> initial, Optional<Global<P>> before, Global<P> now) {
        Global<P> outer =
                claim instanceof Claim.OfPair<P> pair && pair.kind() == Claim.Kind.STEP ? before.orElse(now) : now;
        return Evaluation.violation(
                protocol, claim.name(), claim.where(), outer, now, () -> value(claim, initial, before, now));
    }

    /**
     * For each claim, in the order stated, the number of states so far in which it was evaluated and held. Reachability
     * claims are excluded. A claim with count 0 is not known to hold anywhere.
     */
    public Map<String, Long> held() {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (int i = 0; i < held.length; i++) {
            if (claims.get(i).kind() != Claim.Kind.REACHABLE) {
                counts.put(claims.get(i).name(), held[i]);
            }
        }
        return counts;
    }

    /** The reachable claims that some state watched so far satisfied. */
    public Set<String> reached() {
        return Set.copyOf(reached);
    }

    /** Whether the heard-of sets of the state satisfy every assumption of the specification. */
    public boolean assumed(Global<P> hearing) {
        return protocol.spec().assumptions().stream().allMatch(assumption -> assumption.allows(hearing));
    }
}
