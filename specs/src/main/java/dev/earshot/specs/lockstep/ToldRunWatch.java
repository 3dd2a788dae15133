package dev.earshot.specs.lockstep;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.ToldResults.Choice;
import dev.earshot.specs.lockstep.ToldResults.ClaimInState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Judges {@linkplain ToldResults told results} along a lock-step run whose claims hold of the computed ones.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public final class ToldRunWatch<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final ToldResults<P> results;
    private final Lockstep<P> run;
    private final GoodPhaseWatch<P> goodPhases;
    private final Predicate<String> watched;

    /**
     * @param goodPhases has looked at each state of the run before this watch does
     * @param watched selects claims by their names, and goals by that of their last good round
     */
    public ToldRunWatch(Lockstep<P> run, GoodPhaseWatch<P> goodPhases, Predicate<String> watched) {
        this.protocol = run.protocol();
        this.results = protocol.telling().results();
        this.run = run;
        this.goodPhases = goodPhases;
        this.watched = watched;
    }

    /**
     * An observed run up to the first state in which a claim is false, where each of these processes is told once it
     * has done its last round and another has its result as an output. Empty if there is no such state.
     *
     * @param values what they were told; one that is missing here is told any output
     */
    public static <P extends RoundProcess<?, ?>> Optional<Trace> refuting(
            Protocol<P> protocol, Schedule observed, PidSet told, Map<Pid, Object> values) {
        return refuting(protocol, observed, protocol.telling().claimNames(), watch -> {
            int done = watch.run.round();
            List<Choice> choices = watch.choices(
                    stoppedAfter(observed, done - 1).and(told),
                    stoppedAfter(observed, done).and(told),
                    values);
            return watch.violation(choices, () -> choices);
        });
    }

    /**
     * The same for a lock-step run, in which this process stops as early as the others cannot notice, and is told. So
     * it has sent, but not closed, the last round in which another has heard of it.
     */
    public static <P extends RoundProcess<?, ?>> Optional<Trace> refutingIfLate(
            Protocol<P> protocol, Schedule schedule, Pid late) {
        PidSet told = PidSet.of(late);
        PidSet others = PidSet.all(schedule.n()).without(late);
        List<HeardOfSets> rounds = new ArrayList<>(schedule.rounds());
        boolean isHeardLater = false;
        for (int round = rounds.size() - 1; round >= 0; round--) {
            HeardOfSets sets = rounds.get(round);
            rounds.set(round, sets.observed(isHeardLater ? PidSet.empty() : told));
            isHeardLater |= others.stream().anyMatch(p -> sets.of(p).contains(late));
        }
        return refuting(protocol, schedule.withRounds(rounds), told, Map.of());
    }

    /** The processes that did at most this many rounds. */
    private static PidSet stoppedAfter(Schedule observed, int rounds) {
        if (rounds < 0) {
            return PidSet.empty();
        }
        return rounds < observed.rounds().size() ? observed.rounds().get(rounds).stopped() : PidSet.all(observed.n());
    }

    /**
     * A run up to the first state in which telling anybody breaks one of the named claims and terminations. Empty if
     * there is no such state.
     */
    public static <P extends RoundProcess<?, ?>> Optional<Trace> refuting(
            Protocol<P> protocol, Schedule schedule, Set<String> names) {
        return refuting(protocol, schedule.observed(), names, ToldRunWatch::violation);
    }

    private static <P extends RoundProcess<?, ?>> Optional<Trace> refuting(
            Protocol<P> protocol,
            Schedule schedule,
            Set<String> names,
            Function<ToldRunWatch<P>, Optional<Violation>> check) {
        Set<String> watched = new HashSet<>(names);
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            if (names.contains(phases.name())) {
                protocol.telling().results().goal(phases).ifPresent(goal -> watched.add(goal.name()));
            }
        }
        Lockstep<P> run = schedule.start(protocol);
        GoodPhaseWatch<P> goodPhases = new GoodPhaseWatch<>(protocol, watched::contains);
        ToldRunWatch<P> watch = new ToldRunWatch<>(run, goodPhases, watched::contains);
        for (int done = 0; ; done++) {
            run.checkOutputs();
            goodPhases.look(run);
            Optional<Violation> violation = check.apply(watch);
            if (violation.isPresent()) {
                Trace trace = Trace.execute(protocol, schedule.first(done), "");
                return Optional.of(trace.withViolation(violation));
            }
            if (done == schedule.rounds().size()) {
                return Optional.empty();
            }
            run.step(schedule.rounds().get(done));
        }
    }

    /** The first claim that is false now for some choice of who is told. */
    Optional<Violation> violation() {
        return violation(choices(false), () -> choices(true));
    }

    /** The same for only one of the choices, which the number selects. */
    public Optional<Violation> sampledViolation(int number) {
        return violation(one(choices(false), number), () -> one(choices(true), number));
    }

    private static List<Choice> one(List<Choice> choices, int number) {
        return choices.isEmpty() ? choices : List.of(choices.get(Math.floorMod(number, choices.size())));
    }

    /** For each different output, those of these processes that were told it, by the one that has had it for longest. */
    private List<Choice> choices(PidSet before, PidSet now, Map<Pid, Object> values) {
        List<Choice> choices = new ArrayList<>();
        if (now.isEmpty()) {
            return choices;
        }
        List<Optional<?>> outputs = outputs();
        List<Object> seen = new ArrayList<>();
        for (List<Optional<?>> since : List.of(outputsBefore(), outputs)) {
            for (Pid teller : PidSet.all(run.n())) {
                Object value = outputs.get(teller.index()).orElse(null);
                if (value != null
                        && since.get(teller.index()).isPresent()
                        && seen.stream().allMatch(other -> Content.differ(other, value))) {
                    seen.add(value);
                    choices.add(new Choice(teller, before, now).among(receivers(now, values, value)));
                }
            }
        }
        return choices;
    }

    private static PidSet receivers(PidSet told, Map<Pid, Object> values, Object value) {
        PidSet receivers = told;
        for (Pid p : told) {
            receivers = Content.same(values.getOrDefault(p, value), value) ? receivers : receivers.without(p);
        }
        return receivers;
    }

    private List<Choice> choices(boolean isStep) {
        return ToldResults.choices(isStep ? outputsBefore() : List.of(), outputs());
    }

    private List<Optional<?>> outputs() {
        return PidSet.all(run.n()).stream().<Optional<?>>map(run::output).toList();
    }

    private List<Optional<?>> outputsBefore() {
        return run.earlier().processes().stream()
                .map(listener -> run.real()
                        .flatMap(real -> real.stopped(listener.id()))
                        .map(ProcessHost::process)
                        .orElse(listener))
                .<Optional<?>>map(ToldResults::output)
                .toList();
    }

    private Optional<Violation> violation(List<Choice> inState, Supplier<List<Choice>> inStep) {
        List<Claim<P>> claims = new ArrayList<>(results.claims());
        goodPhases.justEnded().forEach(phases -> results.goal(phases).ifPresent(claims::add));
        for (Claim<P> claim : claims) {
            if (watched.test(claim.name()) && ClaimWatch.isAsked(protocol, claim, run.round(), run.hasStepped())) {
                Optional<Choice> breaking = claim.kind() == Claim.Kind.STEP
                        ? breaking(new ClaimInState<>(claim, run.before(), run.now()), inStep.get())
                        : breaking(new ClaimInState<>(claim, run.initial(), run.now()), inState);
                if (breaking.isPresent()) {
                    return breaking.map(choice -> violation(claim, choice));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Choice> breaking(ClaimInState<P> lockstep, List<Choice> choices) {
        return run.real()
                .map(real -> new ToldWhileStopped<>(results, real, lockstep))
                .map(claim -> choices.stream().filter(claim::isBrokenBy).findFirst())
                .orElseGet(() -> results.breaking(lockstep, choices));
    }

    private Violation violation(Claim<P> claim, Choice choice) {
        List<Pid> told = choice.now().stream().toList();
        return new Violation(
                claim.name(),
                claim.where(),
                run.round(),
                told,
                "false once " + told.stream().map(Pid::toString).collect(Collectors.joining(", "))
                        + (told.size() == 1 ? " takes" : " take") + " the forwarded decision "
                        + StateFields.show(run.output(choice.teller())));
    }
}
