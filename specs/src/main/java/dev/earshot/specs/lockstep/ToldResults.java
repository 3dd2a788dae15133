package dev.earshot.specs.lockstep;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.parts.RoundScopedClaim;
import dev.earshot.specs.engine.parts.SequencePart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What a told result means for the claims. The monitor, the sampler and the explorer execute this definition, and the
 * verifier restates it in logic.
 *
 * <p>Once some process has an output, any other may be told it, then or at any later moment. From then on {@code
 * output()}, {@code decided()} and {@code decision()} of that process show the result, and none of its fields changes.
 * Every claim must hold all the same, and its code must not throw.
 *
 * <p>For example, p0 has decided 5, and p3 has {@code limit = 1} and no decision. If p3 is told, claims see {@code
 * decision() == 5} and {@code limit == 1} at p3. No round sees that, so the run itself goes on as it would have. If p3 has stopped in an
 * earlier round, {@link ToldWhileStopped} says what is judged.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public final class ToldResults<P extends RoundProcess<?, ?>> {
    /**
     * A told result is the teller's output, so it agrees, stays and is valid if that output does; and once all have
     * decided, nobody is told. A lambda has one class for its place in the code.
     */
    private static final Set<Class<?>> UNAFFECTED = Set.of(
            Consensus.agreement().getClass(),
            Consensus.irrevocability().getClass(),
            Consensus.validity(RoundProcess::n).getClass(),
            Consensus.allDecided().getClass());

    /** With so many processes that have no output, every set of them is tried as the told ones. */
    private static final int ALL_SETS = 6;

    /** The same for a step, where each may also have been told earlier. */
    private static final int ALL_SETS_IN_STEP = 4;

    /**
     * Who has been told, and by whom.
     *
     * @param before those who had been told before the last round; only step claims see that
     * @param now those who have been told, among them those of {@code before}
     */
    public record Choice(Pid teller, PidSet before, PidSet now) {
        /** The same, where nobody but these has been told. */
        Choice among(PidSet processes) {
            return new Choice(teller, before.and(processes), now.and(processes));
        }
    }

    /**
     * A claim with the states that it is evaluated on.
     *
     * @param earlier the state before the last round for a step claim, else the initial state
     */
    public record ClaimInState<P>(Claim<P> claim, Global<P> earlier, Global<P> now) {
        boolean isStep() {
            return claim.kind() == Claim.Kind.STEP;
        }

        /** A claim that throws, say on a field that only a deciding round sets, does not hold. */
        boolean holds() {
            try {
                return claim instanceof Claim.OfPair<P> pair
                        ? pair.claim().holds(earlier, now)
                        : ((Claim.OfState<P>) claim).claim().holds(now);
            } catch (ProtocolException refused) {
                throw refused;
            } catch (Throwable e) {
                Thrown.refuseOfMachine(e);
                return false;
            }
        }
    }

    private final SequencePart holder;
    private final List<String> excepted;
    private final List<Claim<P>> claims;
    private final ResultView<P> view;

    ToldResults(Protocol<P> protocol) {
        this.holder = protocol.telling().holder();
        this.excepted = protocol.telling().excepted();
        this.claims = protocol.spec().claims().stream()
                .filter(claim -> claim.kind() != Claim.Kind.REACHABLE && !excepted.contains(claim.name()))
                .filter(this::mayBreak)
                .toList();
        this.view = ResultView.of(protocol, holder);
    }

    /** The claims of a part cannot see the output of the whole sequence. */
    private boolean mayBreak(Claim<P> claim) {
        return !isUnaffected(claim) && !(holder.path().isEmpty() && RoundScopedClaim.of(claim) != null);
    }

    /** Whether the claim is one of {@link Consensus} that holds of told results wherever it holds of computed ones. */
    public static boolean isUnaffected(Claim<?> claim) {
        // in a step, validity would read the author's term in a state in which processes have been told
        return claim.kind() == Claim.Kind.STEP
                ? Consensus.irrevocability().getClass().isInstance(code(claim))
                : UNAFFECTED.contains(code(claim).getClass());
    }

    /** The function that the author has stated. */
    public static Object code(Claim<?> claim) {
        return claim instanceof Claim.OfPair<?> pair ? pair.claim() : ((Claim.OfState<?>) claim).claim();
    }

    /** The invariants, properties and step claims that a told result might break, and must not. */
    public List<Claim<P>> claims() {
        return claims;
    }

    /** The same for the goal of a termination, which must hold when its good rounds end. It has the name of that round. */
    public Optional<Claim<P>> goal(GoodPhases<P> phases) {
        GoodPhases.Link<P> last = phases.links().get(phases.links().size() - 1);
        return Optional.<Claim<P>>of(new Claim.OfState<>(
                        Claim.Kind.PROPERTY, phases.nameOf(last), List.of(), last.claim(), last.where()))
                .filter(goal -> !excepted.contains(phases.name()) && mayBreak(goal));
    }

    /** Whether claims are evaluated on the given process objects, and not on copies. */
    public boolean isInPlace() {
        return view.isInPlace();
    }

    /** Why some claim could not be judged so far, if one could not. */
    public Optional<String> gap() {
        return view.gap();
    }

    /** Whether {@link #choices} gives every choice for this claim, in any state of n processes. */
    public static boolean hasEveryChoice(Claim<?> claim, int n) {
        return n - 1 <= (claim.kind() == Claim.Kind.STEP ? ALL_SETS_IN_STEP : ALL_SETS);
    }

    /** The choices in these states. */
    public static <P extends RoundProcess<?, ?>> List<Choice> choices(ClaimInState<P> it) {
        return choices(it.isStep() ? outputs(it.earlier()) : List.of(), outputs(it.now()));
    }

    /**
     * Who can have been told, and by whom. If many processes have no output, only each one alone and all together are
     * told. Renaming the processes gives the same choices, renamed.
     *
     * @param before the outputs before the last round for a step claim, else empty
     */
    static List<Choice> choices(List<Optional<?>> before, List<Optional<?>> now) {
        List<Choice> choices = new ArrayList<>();
        PidSet waiting = without(now);
        PidSet waited = without(before);
        for (int teller = 0; teller < now.size() && !waiting.or(waited).isEmpty(); teller++) {
            if (now.get(teller).isPresent() && isFirstWithItsOutputs(teller, before, now)) {
                boolean toldEarlier = !before.isEmpty() && before.get(teller).isPresent();
                addChoices(Pid.of(teller), toldEarlier ? waited : PidSet.empty(), waiting, choices);
            }
        }
        return choices;
    }

    private static boolean isFirstWithItsOutputs(int teller, List<Optional<?>> before, List<Optional<?>> now) {
        for (int p = 0; p < teller; p++) {
            if (Content.same(now.get(p), now.get(teller))
                    && (before.isEmpty() || Content.same(before.get(p), before.get(teller)))) {
                return false;
            }
        }
        return true;
    }

    private static void addChoices(Pid teller, PidSet waited, PidSet waiting, List<Choice> choices) {
        PidSet open = waited.or(waiting);
        if (open.size() > (waited.isEmpty() ? ALL_SETS : ALL_SETS_IN_STEP)) {
            waiting.forEach(p -> choices.add(new Choice(teller, PidSet.empty(), PidSet.of(p))));
            waited.forEach(p -> choices.add(new Choice(teller, PidSet.of(p), PidSet.of(p))));
            choices.add(new Choice(teller, PidSet.empty(), open));
            if (!waited.isEmpty()) {
                choices.add(new Choice(teller, waited, open));
            }
            return;
        }
        List<Choice> all = new ArrayList<>(List.of(new Choice(teller, PidSet.empty(), PidSet.empty())));
        for (Pid p : open) {
            for (Choice others : List.copyOf(all)) {
                if (waiting.contains(p)) {
                    all.add(new Choice(teller, others.before(), others.now().with(p)));
                }
                if (waited.contains(p)) {
                    all.add(new Choice(
                            teller, others.before().with(p), others.now().with(p)));
                }
            }
        }
        choices.addAll(all.subList(1, all.size()));
    }

    private static PidSet without(List<Optional<?>> outputs) {
        PidSet without = PidSet.empty();
        for (int p = 0; p < outputs.size(); p++) {
            without = outputs.get(p).isEmpty() ? without.with(Pid.of(p)) : without;
        }
        return without;
    }

    private static <P extends RoundProcess<?, ?>> List<Optional<?>> outputs(Global<P> state) {
        List<Optional<?>> outputs = new ArrayList<>(state.n());
        for (int p = 0; p < state.n(); p++) {
            outputs.add(output(state.at(Pid.of(p))));
        }
        return outputs;
    }

    /** Empty if it throws, which the engines report by themselves. */
    static Optional<?> output(RoundProcess<?, ?> process) {
        try {
            Optional<?> output = SequenceDriver.output(process);
            return output == null ? Optional.empty() : output;
        } catch (RuntimeException | AssertionError e) {
            return Optional.empty();
        }
    }

    /** The first of these choices that makes the claim false, if it holds without telling. */
    public Optional<Choice> breaking(ClaimInState<P> given, List<Choice> choices) {
        Optional<ClaimInState<P>> seen = choices.isEmpty() ? Optional.empty() : view.of(given);
        return seen.flatMap(it -> choices.stream()
                .filter(choice -> !holds(it, choice))
                .findFirst()
                .filter(any -> it.holds()));
    }

    /** Whether the claim holds with this choice, or cannot be judged. */
    boolean holdsWith(ClaimInState<P> given, Choice choice) {
        return view.of(given).map(it -> holds(it, choice)).orElse(true);
    }

    private boolean holds(ClaimInState<P> it, Choice choice) {
        List<P> told = new ArrayList<>();
        try {
            if (it.isStep()) {
                tell(it.earlier(), choice.teller(), choice.before(), told);
            }
            tell(it.now(), choice.teller(), choice.now(), told);
            return it.holds();
        } finally {
            told.forEach(process -> view.show(process, Optional.empty()));
        }
    }

    /** A process that has an output keeps it. */
    private void tell(Global<P> state, Pid teller, PidSet receivers, List<P> told) {
        Optional<?> result = output(state.at(teller));
        for (Pid p : receivers) {
            P process = state.at(p);
            if (result.isPresent() && output(process).isEmpty()) {
                told.add(process);
                view.show(process, result);
            }
        }
    }
}
