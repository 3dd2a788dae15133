package dev.earshot.verifier.explore.termination;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.search.GoodRoundSearches;
import dev.earshot.verifier.explore.search.Repetitions;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects what groups show of one termination claim. The claim is about all groups, so the worst finding counts: a run
 * that blocks, then a lasso of good rounds, then the largest number of repetitions.
 */
public final class TerminationFindings {
    private record Instance(Protocol<?> protocol, ExplorationOptions options) {}

    /** A claim of an earlier good round that a run has broken when the good rounds came so many times. */
    private record BrokenClaim(String name, int times) {}

    private final GoodPhases<?> phases;
    private final boolean hasSmallParameters;
    private final TerminationWording wording;
    private final RepetitionCounts counts = new RepetitionCounts();
    private final StableFindings stable;
    private final Set<BrokenClaim> refutedClaims = new LinkedHashSet<>();

    /** Those whose stable network is not searched yet, since their good rounds suffice. */
    private final List<Instance> postponed = new ArrayList<>();

    private Optional<Trace> never = Optional.empty();
    private boolean mayBeTold;

    /** Why a group may need more than any number of repetitions. */
    private Optional<String> doubtOfRepetitions = Optional.empty();

    /** Why a group was not searched. */
    private Optional<String> skipped = Optional.empty();

    /** No findings yet, on a question about just the values of the parameters that will be searched. */
    public TerminationFindings(GoodPhases<?> phases) {
        this(phases, false);
    }

    /**
     * No findings yet.
     *
     * @param hasSmallParameters whether the question is about all values of parameters, of which only small ones are searched
     */
    public TerminationFindings(GoodPhases<?> phases, boolean hasSmallParameters) {
        this.phases = phases;
        this.hasSmallParameters = hasSmallParameters;
        this.stable = new StableFindings(hasSmallParameters);
        this.wording = new TerminationWording(phases);
    }

    /**
     * Searches one more group. Smaller groups should come first, since the first run of a kind is the one shown.
     *
     * @throws IllegalArgumentException if the options break a constraint
     * @throws dev.earshot.specs.ProtocolException if the code of a condition or of {@code init} throws
     */
    public <P extends RoundProcess<?, ?>> void search(Protocol<P> protocol, ExplorationOptions options) {
        GoodRoundSearches found =
                GoodRoundSearches.of(protocol, options, phases.name(), never.isPresent(), stable.blocks());
        boolean isWhole = found.hasEveryState() && Explorer.triesEveryLie(protocol, options);
        mayBeTold |= protocol.telling().mightHappen()
                && protocol.spec().terminations().stream()
                        .anyMatch(it -> it.name().equals(phases.name())
                                && protocol.telling().results().goal(it).isPresent());
        SearchScope scope = SearchScope.of(protocol, options, hasSmallParameters);
        found.repetitions().ifPresent(it -> add(it, scope, isWhole));
        found.stable().ifPresent(it -> stable.add(it, protocol, options, isWhole));
        found.stopped().ifPresent(why -> {
            skipped = Optional.of(why);
            counts.addOpen(options.n());
            stable.addOpen(options.n());
        });
        if (found.stable().isEmpty() && found.stopped().isEmpty()) {
            postponed.add(new Instance(protocol, options));
        }
        if (never.isPresent()) {
            searchPostponed(options.n());
        }
    }

    /** What is said of the stable network for one size must hold for each value of the parameters. */
    private void searchPostponed(int n) {
        List<Instance> due =
                postponed.stream().filter(it -> it.options().n() == n).toList();
        postponed.clear();
        for (Instance instance : due) {
            if (!isSettled()) {
                search(instance.protocol(), instance.options());
            }
        }
    }

    private void add(Repetitions found, SearchScope scope, boolean isWhole) {
        if (found instanceof Repetitions.Enough enough) {
            counts.add(scope, enough, isWhole && enough.isOfAllStarts());
            return;
        }
        counts.addOpen(scope.n());
        if (found instanceof Repetitions.Never lasso) {
            never = Optional.of(lasso.lasso());
        } else if (found instanceof Repetitions.Unknown unknown) {
            doubtOfRepetitions = doubtOfRepetitions.or(() -> Optional.of("for " + scope.text() + ", " + unknown.why()));
        } else {
            skipped = Optional.of(StableFindings.OUT_OF_BUDGET);
        }
    }

    /** Takes in a run that refutes the claim as it is stated. It may be of a group that is too large to search. */
    public void addRefutation(Trace run) {
        String broken = run.violation().orElseThrow().claim();
        if (isNamed(phases.links().get(phases.links().size() - 1), broken)) {
            counts.addRefutation(phases.timesStated().orElse(1), run.schedule().n());
        }
        addFalseClaim(broken);
    }

    /** Takes in the name of a refuted claim, if it is that of a good round before the last. */
    public void addFalseClaim(String name) {
        addFalseClaim(name, phases.timesStated().orElse(1));
    }

    /** Takes in a claim that is refuted if the good rounds come so many times. It may hold with more. */
    public void addFalseClaim(String name, int times) {
        phases.links().subList(0, phases.links().size() - 1).stream()
                .filter(link -> isNamed(link, name))
                .forEach(link -> refutedClaims.add(new BrokenClaim(link.reached(), times)));
    }

    private boolean isNamed(GoodPhases.Link<?> link, String name) {
        return name.equals(phases.name() + ": " + link.reached());
    }

    /** Whether no further group can change the answer. After a crash that blocks, the number of repetitions still counts. */
    public boolean isSettled() {
        return stable.blocksWithoutCrash() || (stable.blocks() && !hasNumber());
    }

    private boolean hasNumber() {
        return never.isEmpty() && doubtOfRepetitions.isEmpty() && counts.neededAmong() > 0;
    }

    /** The number of repetitions that the answer is about, if no finding speaks against it. */
    public OptionalInt times() {
        boolean isOpen = !isSettled() && never.isEmpty() && doubtOfRepetitions.isEmpty();
        return isOpen && counts.times() <= GoodPhases.mostTimes()
                ? OptionalInt.of(advisedTimes())
                : OptionalInt.empty();
    }

    /** The stated number, unless some group needs more. */
    private int advisedTimes() {
        return Math.max(counts.times(), phases.timesStated().orElse(1));
    }

    /** The claims of earlier good rounds that can be false although the goal is reached. */
    public List<String> falseClaims() {
        Stream<String> refuted = refutedClaims.stream()
                .filter(it -> it.times() == advisedTimes() || keepsItsRound(it.name()))
                .map(BrokenClaim::name);
        return Stream.concat(counts.falseClaims(advisedTimes()), refuted)
                .distinct()
                .toList();
    }

    /** A claim of {@code afterGoodRound} names its round by number, so further repetitions come after it and cannot mend it. */
    private boolean keepsItsRound(String claim) {
        return phases.once().links().stream().noneMatch(link -> link.reached().equals(claim));
    }

    /** Whether the answer covers every reachable state of the groups that were searched. */
    public boolean isWhole() {
        return skipped.isEmpty() && counts.checked().areWhole() && (never.isEmpty() || stable.areWhole());
    }

    /** The answer. */
    public TerminationDiagnosis diagnosis(Trial trial) {
        if (stable.blocks()) {
            return Optional.of(ofRepetitions(trial))
                    .filter(number -> !isSettled() && number.times().isPresent())
                    .map(number -> wording.blocksDespite(number, stable))
                    .orElseGet(() -> wording.blocks(stable));
        }
        Optional<String> doubt = stable.doubt().or(counts::missedRun);
        if (never.isPresent()) {
            return doubt.isPresent() ? wording.never(never.get(), doubt.get()) : wording.tooWeak(never.get(), stable);
        }
        TerminationDiagnosis ofNumber = ofRepetitions(trial);
        return ofNumber.times().isEmpty() && doubt.isEmpty()
                ? wording.stableSuffices(stable, ofNumber.evidence())
                : ofNumber;
    }

    private TerminationDiagnosis ofRepetitions(Trial trial) {
        int times = counts.times();
        int neededAmong = counts.neededAmong();
        SearchedGroups checked = counts.checked();
        Optional<String> doubt = trial instanceof Trial.Proved ? Optional.empty() : counts.doubt();
        if (trial instanceof Trial.Refuted refuted) {
            return wording.undecided((advisedTimes() == 1 ? "once does" : advisedTimes() + " times do")
                    + " not suffice for n=" + refuted.n()
                    + doubt.map(why -> "; " + why).orElse(", and the search of small groups shows no reason"));
        }
        if (times().isEmpty()) {
            return wording.undecided(
                    doubtOfRepetitions.orElse("more than " + GoodPhases.mostTimes() + " times are needed"));
        }
        if (doubt.isPresent()) {
            return wording.undecided(doubt.get());
        }
        // where the prefixes that need the most were cut short, longer ones may need ever more
        if (!checked.isWhole(neededAmong) && !(trial instanceof Trial.Proved)) {
            return wording.undecided(
                    times == 1
                            ? skipped.orElse(StableFindings.OUT_OF_BUDGET)
                            : "at least " + times + " times are needed for n=" + neededAmong
                                    + ", where the budget ran out");
        }
        return wording.enough(times, neededAmong, falseClaims(), checked, trial, mayBeTold);
    }
}
