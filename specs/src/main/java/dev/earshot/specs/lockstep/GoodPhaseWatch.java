package dev.earshot.specs.lockstep;

import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Watches termination on one run: whenever rounds happen to satisfy the conditions of good phases, from the start of
 * some phase on, the claims that good phases lead to are checked.
 *
 * @param <P> the processes
 */
public final class GoodPhaseWatch<P extends RoundProcess<?, ?>> {
    /** Good phases of which some rounds have been seen: links before {@code next} are done. */
    private record Under<P>(GoodPhases<P> phases, List<GoodPhases.Link<P>> links, int began, int next) {}

    /** The first and the last round of good phases that were seen from start to end, counted from 0. */
    public record Span(int began, int ended) {}

    /** Good phases under way, of the termination with this index in the specification. */
    record Begun(int termination, int began, int next) {}

    /** All that a watch remembers from one state to the next. */
    record Saved(List<Begun> underWay, Map<String, Span> completed) {
        static final Saved NOTHING = new Saved(List.of(), Map.of());
    }

    private final Protocol<P> protocol;
    private final Predicate<String> watched;
    /** Whether the run is still watched after a violation. */
    private final boolean goesOn;

    private final Map<String, Span> completed = new LinkedHashMap<>();
    private final List<GoodPhases<P>> justEnded = new ArrayList<>();
    private List<Under<P>> underWay = new ArrayList<>();

    /** Watches every termination claim of the algorithm's specification. */
    public GoodPhaseWatch(Protocol<P> protocol) {
        this(protocol, name -> true);
    }

    /** Watches those claims of good phases whose names, as in {@code all decide: all hold one value}, satisfy it. */
    GoodPhaseWatch(Protocol<P> protocol, Predicate<String> watched) {
        this(protocol, watched, false);
    }

    private GoodPhaseWatch(Protocol<P> protocol, Predicate<String> watched, boolean goesOn) {
        this.protocol = protocol;
        this.watched = watched;
        this.goesOn = goesOn;
    }

    /** Watches one termination claim of the algorithm's specification, also after it has failed. */
    public static <P extends RoundProcess<?, ?>> GoodPhaseWatch<P> of(Protocol<P> protocol, GoodPhases<P> phases) {
        List<String> names = phases.links().stream().map(phases::nameOf).toList();
        return new GoodPhaseWatch<>(protocol, names::contains, true);
    }

    /**
     * Looks at the current state of the run; to be called at its start and after each round.
     *
     * @return the first claim that the rounds so far should have established but did not; it is named after the
     *     termination and the claim, as in {@code all decide: all hold one value}
     */
    public Optional<Violation> check(Lockstep<P> run) {
        return protocol.spec().terminations().isEmpty() ? Optional.empty() : run.reading(reader(), () -> look(run));
    }

    /** What an error calls the code that this watch runs. */
    String reader() {
        return "a condition or claim of good phases of " + protocol.name();
    }

    /**
     * Checks a counterexample to induction for a good round: one round from a state that may be unreachable, whose
     * violation has the bare name of the claim. Only a watch for that name alone looks for it.
     */
    Optional<Violation> checkAlone(Lockstep<P> run) {
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            List<GoodPhases.Link<P>> links = phases.links();
            for (int i = 0; run.hasStepped() && i < links.size(); i++) {
                GoodPhases.Link<P> link = links.get(i);
                boolean isNext = couldBeLink(run.round() - 1, i);
                if (isNext && !watched.test(phases.nameOf(link)) && watched.test(link.reached())) {
                    Optional<Violation> violation =
                            assumed(link.conditions(), run) ? check(link.reached(), link, run) : Optional.empty();
                    if (violation.isPresent()) {
                        return violation;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Checks the last round as a later round of good phases, if it started where the claim of the good round before
     * holds. That is how a counterexample to induction for a good round begins.
     */
    public Optional<Violation> checkTakenUp(GoodPhases<P> phases, Lockstep<P> run) {
        List<GoodPhases.Link<P>> links = phases.links();
        for (int i = 1; i < links.size(); i++) {
            GoodPhases.Link<P> earlier = links.get(i - 1);
            GoodPhases.Link<P> link = links.get(i);
            if (couldBeLink(run.round() - 1, i)
                    && Evaluation.holds(
                            phases.nameOf(earlier),
                            earlier.where(),
                            run.round() - 1,
                            () -> earlier.claim().holds(run.before()))
                    && assumed(protocol.spec().assumptions(), run)
                    && assumed(link.conditions(), run)) {
                Optional<Violation> violation = check(phases.nameOf(link), link, run);
                if (violation.isPresent()) {
                    return violation;
                }
            }
        }
        return Optional.empty();
    }

    /** As {@link #check(Lockstep)}, where the caller finds out whether a state was changed. */
    Optional<Violation> look(Lockstep<P> run) {
        List<Under<P>> begun = underWay;
        // where a claim throws, no good phases stay under way
        underWay = List.of();
        justEnded.clear();
        List<Under<P>> still = new ArrayList<>();
        Optional<Violation> first = Optional.empty();
        if (!begun.isEmpty() && assumed(protocol.spec().assumptions(), run)) {
            for (Under<P> it : begun) {
                GoodPhases.Link<P> link = it.links().get(it.next());
                if (!assumed(link.conditions(), run)) {
                    continue;
                }
                Optional<Violation> violation = check(it.phases().nameOf(link), link, run);
                if (violation.isPresent()) {
                    if (!goesOn) {
                        return violation;
                    }
                    first = first.or(() -> violation);
                } else if (it.next() + 1 < it.links().size()) {
                    still.add(new Under<>(it.phases(), it.links(), it.began(), it.next() + 1));
                } else {
                    completed.putIfAbsent(it.phases().name(), new Span(it.began(), run.round() - 1));
                    justEnded.add(it.phases());
                }
            }
        }
        if (protocol.roundOrder().startsPhase(run.round())) {
            for (GoodPhases<P> phases : protocol.spec().terminations()) {
                if (isWatched(phases) && canStart(phases, run)) {
                    still.add(new Under<>(phases, phases.links(), run.round(), 0));
                }
            }
        }
        underWay = still;
        return first;
    }

    /** The code of other terminations is not run, since it may throw where the watched claim does not. */
    private boolean isWatched(GoodPhases<P> phases) {
        return phases.links().stream().map(phases::nameOf).anyMatch(watched);
    }

    /** A goal is missed only if the running processes miss it: a stopped one had no part in the good rounds. */
    private Optional<Violation> check(String name, GoodPhases.Link<P> link, Lockstep<P> run) {
        Predicate<Global<P>> claim = state -> Evaluation.holds(
                name, link.where(), run.round(), () -> link.claim().holds(state));
        if (!watched.test(name) || holdsNow(claim, run)) {
            return Optional.empty();
        }
        Global<P> running = run.real().map(real -> real.running().now()).orElse(run.now());
        return run.real().isPresent() && claim.test(running)
                ? Optional.empty()
                : Optional.of(Evaluation.violation(
                        protocol,
                        name,
                        link.where(),
                        running,
                        running,
                        () -> link.claim().holds(running)));
    }

    /** If the condition throws on the made-up state of a stopped process, the running processes decide. */
    private static <P extends RoundProcess<?, ?>> boolean holdsNow(Predicate<Global<P>> condition, Lockstep<P> run) {
        try {
            return condition.test(run.now());
        } catch (ProtocolException e) {
            return condition.test(run.real().orElseThrow(() -> e).running().now());
        }
    }

    /** Whether the current state is one that good phases can start from. */
    public static <P extends RoundProcess<?, ?>> boolean canStart(GoodPhases<P> phases, Lockstep<P> run) {
        return phases.start()
                .map(start -> holdsNow(
                        state -> Evaluation.holds(
                                start.name(),
                                start.where(),
                                run.round(),
                                () -> start.claim().holds(state)),
                        run))
                .orElse(true);
    }

    private static <P extends RoundProcess<?, ?>> boolean assumed(List<Assumption<P>> conditions, Lockstep<P> run) {
        for (Assumption<P> it : conditions) {
            if (!run.satisfied(
                    hearing -> Evaluation.holds(it.name(), it.where(), run.round() - 1, () -> it.allows(hearing)))) {
                return false;
            }
        }
        return true;
    }

    Saved save() {
        if (underWay.isEmpty() && completed.isEmpty()) {
            return Saved.NOTHING;
        }
        List<Begun> begun = new ArrayList<>(underWay.size());
        for (Under<P> it : underWay) {
            begun.add(new Begun(protocol.spec().terminations().indexOf(it.phases()), it.began(), it.next()));
        }
        return new Saved(begun, Map.copyOf(completed));
    }

    void restore(Saved saved) {
        underWay = new ArrayList<>(saved.underWay().size());
        for (Begun it : saved.underWay()) {
            GoodPhases<P> phases = protocol.spec().terminations().get(it.termination());
            underWay.add(new Under<>(phases, phases.links(), it.began(), it.next()));
        }
        completed.clear();
        completed.putAll(saved.completed());
    }

    /** The terminations whose good phases were seen from start to goal. */
    public Set<String> completed() {
        return Set.copyOf(completed.keySet());
    }

    /** The terminations whose good phases have reached their goal in the last round. */
    List<GoodPhases<P>> justEnded() {
        return justEnded;
    }

    /** The first good phases of this termination that were seen from start to goal. */
    public Optional<Span> first(String termination) {
        return Optional.ofNullable(completed.get(termination));
    }

    private boolean couldBeLink(int round, int link) {
        RoundOrder order = protocol.roundOrder();
        return order.place(round) == order.inPhases(link);
    }
}
