package dev.earshot.verifier;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.counterexample.SampledRuns;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.session.SmallestGroups;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.GoodRounds;
import dev.earshot.verifier.transition.StatedClaim;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Searches runs from the initial states, in stages of rising cost, and collects those that break claims. For one thread
 * at a time.
 *
 * @param <P> the processes
 */
@NullMarked
final class RunSearches<P extends RoundProcess<?, ?>> {
    /**
     * The state budget of the first exploration, as a multiple of {@link Options#states}. These states are cheap because
     * they need no clocks.
     */
    private static final long FIRST = 20;
    /** The same multiple for finding a run, once something has failed. */
    private static final long DEEP = 100;

    private static final int LARGEST_EXPLORED = 5;
    /** Among more processes than these, the solver finds a short run sooner than the explorer. */
    private static final int EXPLORED_WELL = 2;
    /** A run against a termination is looked for in the group of its counterexample, and in the next up to this. */
    private static final int LARGEST_STALLING = 3;

    private final Protocol<P> protocol;
    private final TransitionSystem system;
    private final Options options;
    private final int least;
    private final BooleanSupplier cancelled;
    private final BiConsumer<String, Trace> told;
    private final SmallRuns<P> runs;
    private final Executions<P> executions;

    /** By claim, a run that breaks it. */
    private final Map<String, Trace> broken = new LinkedHashMap<>();

    /** The claims whose run comes from a search that does not try smaller runs first. */
    private final Set<String> unminimised = new HashSet<>();

    /** The claims that are proved without the invariants that fail; empty until one of those is known. */
    private Optional<Set<String>> settled = Optional.empty();

    /** The fewest processes in a counterexample to induction, once one is known. */
    private OptionalInt suspect = OptionalInt.empty();

    /** By stage that is done, how far it has searched. */
    private final Map<SampledRuns.Stage, String> sampled = new EnumMap<>(SampledRuns.Stage.class);

    private final List<String> notes = new ArrayList<>();

    /**
     * Searches that have not begun.
     *
     * @param cancelled asked whether to stop soon
     * @param told is given each claim that is broken, with the run, as soon as it is found
     */
    RunSearches(
            Protocol<P> protocol,
            Instances<P> instances,
            TransitionSystem system,
            SmallestGroups groups,
            Options options,
            Prover searcher,
            BooleanSupplier cancelled,
            BiConsumer<String, Trace> told) {
        this.protocol = protocol;
        this.system = system;
        this.options = options;
        this.least = groups.least();
        this.cancelled = cancelled;
        this.told = told;
        this.runs = new SmallRuns<>(
                instances,
                system.initial().input(),
                options.phases() * system.rounds().size(),
                cancelled);
        this.executions = new Executions<>(searcher, options, groups, protocol, instances.loader(), system);
    }

    /** By claim, a run that breaks it. */
    Map<String, Trace> broken() {
        return Collections.unmodifiableMap(broken);
    }

    /** What was searched in vain, and which searches their budget ended. */
    List<String> notes() {
        return notes;
    }

    /** The names of the claims that a run may break, as far as is known. */
    Set<String> open() {
        return names(open(claim -> true));
    }

    private List<StatedClaim> open(Predicate<StatedClaim> which) {
        return system.claims().stream()
                .filter(claim -> claim.kind() != StatedClaim.Kind.REACHABLE && isOpen(claim.name()))
                .filter(which)
                .toList();
    }

    private boolean isOpen(String claim) {
        return !broken.containsKey(claim) && !settled.orElse(Set.of()).contains(claim);
    }

    private static Set<String> names(List<StatedClaim> claims) {
        return claims.stream().map(StatedClaim::name).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Keeps the first run of a claim, and tells it. The report then has its cause, so later searches are brief. */
    private void refute(String name, Trace trace) {
        String claim = name.equals(Violation.DEFINEDNESS) ? Obligations.DEFINEDNESS : name;
        if (broken.putIfAbsent(claim, trace) == null) {
            runs.noteBroken();
            executions.noteBroken();
            told.accept(claim, trace);
        }
    }

    private void refuteByAnyRun(String claim, Trace trace) {
        unminimised.add(claim);
        refute(claim, trace);
    }

    /** The first stage, which every verification runs: the first phases among few processes. */
    void explore(Set<String> claims) {
        explore(claims, LARGEST_EXPLORED);
    }

    /** The same up to a group, and returns the largest group that the budget let it enter. */
    int explore(Set<String> claims, int largest) {
        int last = Math.min(largest, LARGEST_EXPLORED);
        runs.breaking(claims, least, last, FIRST * options.states(), this::refute);
        return Math.min(last, runs.smallestCut().orElse(last));
    }

    /** The second exploration. In the largest group of the first, sampling and the solver do better. */
    private void exploreDeeply(Set<String> claims) {
        int largest = Math.min(LARGEST_EXPLORED, Math.max(least, LARGEST_EXPLORED - 1));
        runs.breaking(claims, least, largest, DEEP * options.states(), this::refute);
    }

    /**
     * Random runs in larger groups, unless a claim is refuted already or this stage is done.
     *
     * @param needless asked whether to stop soon
     */
    void sample(SampledRuns.Stage stage, BooleanSupplier needless) {
        if (broken.isEmpty()) {
            sampleOpen(stage, needless);
        }
    }

    private void sampleOpen(SampledRuns.Stage stage, BooleanSupplier needless) {
        if (sampled.containsKey(stage) || !affordsSampling() || needless.getAsBoolean()) {
            return;
        }
        Set<String> claims = open();
        system.terminations().forEach(chain -> claims.add(chain.name()));
        claims.add(Obligations.DEFINEDNESS);
        claims.removeIf(claim -> !isOpen(claim));
        SampledRuns.Result result = SampledRuns.search(
                protocol, claims, stage, suspect, () -> cancelled.getAsBoolean() || needless.getAsBoolean());
        result.runs().forEach(this::refuteByAnyRun);
        sampled.put(stage, result.searched());
    }

    /**
     * Looks for runs against the claims that small groups put in doubt, before any proof is tried.
     *
     * @param refuted by obligation, the fewest processes in a counterexample to it
     * @param remainder given the claims that fail, finds those that are proved all the same
     */
    void beforeProofs(
            List<Obligation> obligations,
            Map<Obligation, Integer> refuted,
            Function<Set<String>, Set<String>> remainder) {
        Set<String> failing = claims(refuted.keySet(), each -> true);
        suspect = refuted.values().stream().mapToInt(n -> n).min();
        List<StatedClaim> doubted = open(claim -> failing.contains(claim.name()));
        smallest(refuted, each -> true)
                .filter(n -> n > EXPLORED_WELL && broken.isEmpty())
                .ifPresent(n -> executions.glance(doubted, n, covered(doubted), this::refute));
        long states = FIRST * options.states();
        for (GoodRounds chain : broken.isEmpty() ? system.terminations() : List.<GoodRounds>of()) {
            smallest(refuted, each -> each.claim().equals(chain.name()))
                    .flatMap(n -> runs.stalling(chain.name(), n, states)
                            .or(() -> n < LARGEST_STALLING
                                    ? runs.stalling(chain.name(), n + 1, states)
                                    : Optional.empty()))
                    .ifPresent(trace -> refute(chain.name(), trace));
        }
        if (obligations.stream()
                .filter(Obligation::isFoundation)
                .anyMatch(each -> failing.contains(each.claim()) || broken.containsKey(each.claim()))) {
            doubtAll(failing, remainder);
        } else {
            // the invariants stand so far, and with them all other claims
            exploreDeeply(names(open(claim -> failing.contains(claim.name()))));
        }
    }

    private static Optional<Integer> smallest(Map<Obligation, Integer> refuted, Predicate<Obligation> which) {
        return refuted.entrySet().stream()
                .filter(entry -> which.test(entry.getKey()))
                .map(Map.Entry::getValue)
                .min(Integer::compare);
    }

    private static Set<String> claims(Set<Obligation> obligations, Predicate<Obligation> which) {
        return obligations.stream().filter(which).map(Obligation::claim).collect(Collectors.toSet());
    }

    /** Once an invariant fails: which claims are true all the same, and which runs break the others. */
    private void doubtAll(Set<String> failing, Function<Set<String>, Set<String>> remainder) {
        if (settled.isEmpty()) {
            Set<String> all = new HashSet<>(failing);
            all.addAll(broken.keySet());
            settled = Optional.of(remainder.apply(all));
            exploreDeeply(open());
        }
    }

    /**
     * The last stages, for the claims that the proofs have left open.
     *
     * @param failed the obligations that have a counterexample, or whose proof failed
     * @param remainder given the claims that fail, finds those that are proved all the same
     * @param areTrue asked before the costly stages if no claim is refuted: whether it is proved that none can be
     */
    void afterProofs(
            Map<Obligation, ObligationReport> failed,
            Function<Set<String>, Set<String>> remainder,
            BooleanSupplier areTrue) {
        Set<String> failing = claims(failed.keySet(), Obligation::isFoundation);
        if (!failing.isEmpty() && !lackOnlyProofs(failing, failed)) {
            doubtAll(failing, remainder);
        }
        // no run shows that a condition is impossible, or not enforced
        boolean isInDoubt = failed.keySet().stream().anyMatch(each -> each.isFoundation() || each.restsOnInvariants());
        if (isInDoubt) {
            sampleOpen(SampledRuns.Stage.BRIEF, () -> false);
        }
        if (isInDoubt && broken.isEmpty() && areTrue.getAsBoolean()) {
            notes.add("the claims are true: adding the inferred invariants proves them");
            return;
        }
        List<StatedClaim> open = open(claim -> Floor.of(claim, failed).isPresent());
        open.stream()
                .flatMapToInt(claim -> Floor.of(claim, failed).stream())
                .min()
                .ifPresent(smallest -> executions.breaking(open, smallest, covered(open), this::refute));
        if (isOpen(Obligations.DEFINEDNESS)) {
            Floor.ofDefinedness(failed)
                    .ifPresent(smallest -> executions
                            .findUndefined(smallest)
                            .ifPresent(trace -> refute(Obligations.DEFINEDNESS, trace)));
        }
        if (isInDoubt && !options.quick()) {
            sampleBehindInvariants();
            sample(SampledRuns.Stage.THOROUGH, () -> false);
        }
        searchBesideSampled(failed);
        minimise(failed);
        if (isInDoubt && broken.isEmpty()) {
            List<String> searched = new ArrayList<>();
            Optional.ofNullable(sampled.get(SampledRuns.Stage.THOROUGH))
                    .ifPresent(how -> searched.add("against the open claims " + how));
            searched.addAll(runs.cuts());
            searched.addAll(executions.cuts());
            if (!searched.isEmpty()) {
                notes.add(String.join("; ", searched));
            }
        }
    }

    /**
     * A run against an invariant may only show that it is too strong. One against a property shows a wrong algorithm, and
     * a property may be stated as an invariant. A run against another invariant does not end the search.
     */
    private void sampleBehindInvariants() {
        Set<String> helpers =
                names(system.claims().stream().filter(RunSearches::isHelper).toList());
        if (broken.isEmpty() || !helpers.containsAll(broken.keySet()) || !affordsSampling()) {
            return;
        }
        broken.values().stream()
                .map(Trace::schedule)
                .max(Comparator.comparingInt(Schedule::n))
                .ifPresent(run -> executions.beyond(run, open(claim -> !isHelper(claim)), this::refuteByAnyRun));
        if (!helpers.containsAll(broken.keySet())) {
            return;
        }
        Set<String> claims = names(open(this::mayBeGoal));
        SampledRuns.Result result = SampledRuns.behind(protocol, claims, helpers, suspect, cancelled);
        result.runs().forEach(this::refuteByAnyRun);
        List<String> standing = open(claim -> !isHelper(claim)).stream()
                .map(claim -> '"' + claim.name() + '"')
                .toList();
        if (!standing.isEmpty() && helpers.containsAll(broken.keySet())) {
            notes.add("against " + String.join(", ", standing) + " " + result.searched()
                    + "; that is no proof. If the refuting run is harmless, the claim that it breaks is too strong, and"
                    + " otherwise the algorithm is wrong");
        }
    }

    /** A lemma, or an invariant of some rounds only, is a step of a proof. */
    private boolean mayBeGoal(StatedClaim claim) {
        return !isHelper(claim)
                || (claim.isInvariant() && claim.at().size() == system.rounds().size());
    }

    /** Sampling stops soon after its first run. The solver looks for runs like it against the other properties. */
    private void searchBesideSampled(Map<Obligation, ObligationReport> failed) {
        List<StatedClaim> others =
                open(claim -> !isHelper(claim) && Floor.of(claim, failed).isPresent());
        system.claims().stream()
                .filter(claim -> !isHelper(claim) && unminimised.contains(claim.name()))
                .findFirst()
                .map(claim -> broken.get(claim.name()))
                .ifPresent(run -> executions.beside(run.schedule(), others, this::refuteByAnyRun));
    }

    /** Shrinking finds a local minimum only. The properties come first, since their runs are read first. */
    private void minimise(Map<Obligation, ObligationReport> failed) {
        List<StatedClaim> claims = system.claims().stream()
                .filter(claim -> unminimised.contains(claim.name()))
                .sorted(Comparator.comparing(RunSearches::isHelper))
                .toList();
        for (StatedClaim claim : claims) {
            int floor = Floor.of(claim, failed).orElse(least);
            broken.computeIfPresent(
                    claim.name(), (name, run) -> executions.smallest(claim, run, floor, covered(List.of(claim))));
        }
    }

    private static boolean isHelper(StatedClaim claim) {
        return claim.isInvariant() || claim.isLemma();
    }

    /**
     * Whether these invariants lack only a proof. No small run then breaks what rests on them, so the other claims need
     * no closer look.
     */
    private boolean lackOnlyProofs(Set<String> failing, Map<Obligation, ObligationReport> failed) {
        Set<String> unproved = open();
        unproved.retainAll(claims(failed.keySet(), each -> true));
        if (settled.isPresent()
                || !unproved.containsAll(failing)
                || Floor.ofAll(failed).orElse(0) <= options.largestRun()) {
            return false;
        }
        // the solver's integers were bounded, and those of runs are not
        exploreDeeply(unproved);
        return broken.isEmpty();
    }

    private Executions.Known covered(List<StatedClaim> claims) {
        Set<String> names = names(claims);
        return (n, rounds) -> runs.covers(names, n, rounds);
    }

    /**
     * A run that satisfies a reachability claim. The smallest groups are explored first: a long run is a large formula.
     *
     * @param isThorough whether the costly stages follow the cheap ones
     */
    Optional<Trace> reaching(StatedClaim claim, boolean isThorough) {
        Optional<Trace> found = runs.reaching(
                        claim.name(), least, Math.min(least + 2, LARGEST_EXPLORED), options.states())
                .or(() -> sampled(claim, SampledRuns.Stage.BRIEF));
        return isThorough
                ? found.or(() -> sampled(claim, SampledRuns.Stage.THOROUGH))
                        .or(() -> executions.reaching(claim))
                        .or(() -> runs.reaching(claim.name(), least, LARGEST_EXPLORED, DEEP * options.states()))
                : found;
    }

    /** Sampling has a fixed cost, which is out of proportion to less than the usual budget. */
    private boolean affordsSampling() {
        return options.states() >= Options.usual().states();
    }

    private Optional<Trace> sampled(StatedClaim claim, SampledRuns.Stage stage) {
        if (!affordsSampling()) {
            return Optional.empty();
        }
        return Optional.ofNullable(SampledRuns.search(protocol, Set.of(claim.name()), stage, cancelled)
                .runs()
                .get(claim.name()));
    }

    /** A run to a state from which the good rounds start. */
    Optional<Trace> starting(GoodRounds chain) {
        return executions.findStart(chain);
    }

    /** A run that satisfies the enforced condition and violates the assumption. */
    Optional<Trace> unenforced(StatedClaim assumption) {
        return executions.findUnenforced(assumption);
    }

    /** No invariant helps an open claim if the solver has a run against it, even one that cannot be executed. */
    ClaimReport withUnscheduled(ClaimReport claim) {
        return executions
                .unscheduled(claim.name())
                .filter(any ->
                        claim.verdict() instanceof Verdict.Unknown || claim.verdict() instanceof Verdict.NotInductive)
                .map(why -> new Verdict.Unknown(
                        "the solver's run against it " + why,
                        Optional.empty(),
                        "",
                        "number the coordinators from 0, or use inTurn(k) for a fixed order"))
                .map(verdict -> new ClaimReport(
                        claim.name(),
                        claim.kind(),
                        claim.where(),
                        verdict,
                        claim.scope(),
                        claim.obligations().stream()
                                .map(it -> it.verdict().isGood()
                                        ? it
                                        : new ObligationReport(
                                                it.name(), it.where(), verdict, it.effort(), it.time(), it.cached()))
                                .toList()))
                .orElse(claim);
    }
}
