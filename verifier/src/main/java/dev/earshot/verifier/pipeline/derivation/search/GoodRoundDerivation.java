package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.question.BareTermination;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.search.GoodRoundGroup;
import dev.earshot.verifier.explore.search.GroupStates;
import dev.earshot.verifier.explore.search.HearingDemand;
import dev.earshot.verifier.explore.termination.StableFindings;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.verdict.DerivedRounds.WeakerRounds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Searches the weakest good rounds after which no run of a small group misses a goal.
 *
 * <p>It starts from rounds in which all hear all. It lowers the number of processes that are heard as long as some number of
 * such rounds suffices, takes the fewest rounds, and then weakens each round as far as it can. So crashes count before
 * rounds. For LastVoting, a majority suffices in four rounds; in the first of them, only the coordinator must hear it.
 *
 * <p>No single step makes the result weaker, but there may be other results that are as weak.
 *
 * @param <P> the process
 */
public final class GoodRoundDerivation<P extends RoundProcess<?, ?>> {
    /** The most phases of good rounds. */
    public static final int MOST_PHASES = 8;

    /** By the number of parameters, the largest group in which thresholds are compared. */
    private static final List<Integer> LARGEST_COMPARED = List.of(12, 7, 7, 5);

    private final int perPhase;
    private final ConditionOrder order;
    private final ConditionText text;
    private final FilterGroups<P> groups;
    private final List<List<RoundCondition>> refuted = new ArrayList<>();
    private final Map<List<RoundCondition>, Optional<Supplier<Trace>>> answers = new HashMap<>();

    /**
     * Searches nothing yet.
     *
     * @param instances the algorithm of the termination with all small values of its parameters, by the size of the group
     * @param options those of a group of a size
     */
    public GoodRoundDerivation(
            BareTermination<P> termination,
            RoundSystem system,
            IntFunction<List<Protocol<P>>> instances,
            IntFunction<ExplorationOptions> options) {
        Protocol<P> protocol = termination.protocol();
        Map<GroupSize, Protocol<P>> bySize = new LinkedHashMap<>();
        int largest = LARGEST_COMPARED.get(Math.min(protocol.parameters().size(), LARGEST_COMPARED.size() - 1));
        IntStream.rangeClosed(1, largest)
                .forEach(n -> instances
                        .apply(n)
                        .forEach(instance -> bySize.put(new GroupSize(n, instance.parameters()), instance)));
        Optional<CoordinatorRole> role = bySize.entrySet().stream()
                .findFirst()
                .flatMap(first -> CoordinatorRole.of(
                        system, first.getValue(), first.getKey().n()));
        List<GroupSize> sizes = List.copyOf(bySize.keySet());
        this.perPhase = protocol.roundOrder().perPhase();
        List<QuorumThreshold> quorums = QuorumThreshold.ofGuards(system, bySize);
        this.order = new ConditionOrder(
                CountThreshold.ofGuards(system, !quorums.isEmpty()), quorums, sizes, role.isPresent());
        this.text = new ConditionText(
                order, role.map(CoordinatorRole::java).orElse(""), new ParameterAccess(protocol)::java);
        this.groups = new FilterGroups<>(
                sizes,
                order,
                (size, values) -> new GoodRoundGroup<>(
                        bySize.computeIfAbsent(size, any -> protocol.withParameters(size.parameters())),
                        options.apply(size.n()).withValues(values),
                        termination.name(),
                        p -> role.orElseThrow().of().apply(p),
                        termination.isOfDeciding()));
    }

    /** Writes its conditions. */
    public ConditionText text() {
        return text;
    }

    /**
     * The good rounds; empty if {@link #MOST_PHASES} phases in which all hear all are too few, or no group can be searched.
     *
     * @param last those before an edit, which are tried first
     */
    public Optional<FoundRounds> weakest(Optional<FoundRounds> last) {
        return last.filter(this::isStillBest)
                .or(this::strongest)
                .map(it -> found(weakened(it.rounds()), it.met()))
                .filter(any -> !searchedSizes().isEmpty());
    }

    /** Whether the rounds suffice, while neither fewer rounds nor fewer live processes do. */
    private boolean isStillBest(FoundRounds last) {
        int count = last.rounds().size();
        return last.equals(found(last.rounds(), last.met()))
                && !isRefuted(last.rounds())
                && (count == 1 || isRefuted(Collections.nCopies(count - 1, last.stable())))
                && IntStream.range(0, order.thresholds().size())
                        .map(i -> last.met() & ~(1 << i))
                        .filter(fewer -> fewer != last.met())
                        .allMatch(fewer -> isRefuted(Collections.nCopies(MOST_PHASES * perPhase, order.stable(fewer))));
    }

    private FoundRounds found(List<RoundCondition> rounds, int met) {
        return new FoundRounds(
                rounds, order.thresholds().stream().map(String::valueOf).toList(), order.stable(met), met);
    }

    /** The fewest rounds of the weakest stable network that suffices. */
    private Optional<FoundRounds> strongest() {
        int met = order.every();
        Optional<List<RoundCondition>> rounds = fewest(order.stable(met));
        for (int i = 0; rounds.isPresent() && i < order.thresholds().size(); i++) {
            int fewer = met & ~(1 << i);
            Optional<List<RoundCondition>> enough = fewest(order.stable(fewer));
            if (enough.isPresent()) {
                met = fewer;
                rounds = enough;
            }
        }
        return rounds.isEmpty() ? Optional.empty() : Optional.of(found(rounds.get(), met));
    }

    /** The fewest rounds with this condition that suffice. */
    private Optional<List<RoundCondition>> fewest(RoundCondition condition) {
        int most = MOST_PHASES * perPhase;
        return isRefuted(Collections.nCopies(most, condition))
                ? Optional.empty()
                : IntStream.rangeClosed(1, most)
                        .mapToObj(count -> Collections.nCopies(count, condition))
                        .filter(rounds -> !isRefuted(rounds))
                        .findFirst();
    }

    private List<RoundCondition> weakened(List<RoundCondition> strongest) {
        List<RoundCondition> rounds = strongest;
        for (List<RoundCondition> before = List.of(); !rounds.equals(before); ) {
            before = rounds;
            for (RoundCondition concession : order.concessions()) {
                for (int round = rounds.size() - 1; round >= 0; round--) {
                    List<RoundCondition> weaker =
                            with(rounds, round, order.closed(rounds.get(round).without(concession)));
                    rounds = weaker.equals(rounds) || isRefuted(weaker) ? rounds : weaker;
                }
            }
        }
        return rounds;
    }

    private static List<RoundCondition> with(List<RoundCondition> rounds, int round, RoundCondition condition) {
        List<RoundCondition> changed = new ArrayList<>(rounds);
        changed.set(round, condition);
        return changed;
    }

    private boolean isRefuted(List<RoundCondition> rounds) {
        return refuted.stream()
                        .anyMatch(known -> known.size() == rounds.size()
                                && IntStream.range(0, rounds.size())
                                        .allMatch(r -> rounds.get(r).isWithin(known.get(r))))
                || against(rounds).isPresent();
    }

    private Optional<Supplier<Trace>> against(List<RoundCondition> rounds) {
        return answers.computeIfAbsent(
                rounds,
                any -> groups.all().stream()
                        .flatMap(member -> member.group().against(demands(rounds, member)).stream())
                        .findFirst());
    }

    /** Takes in a run against good rounds that the search has let pass. The next search follows its heard-of sets too. */
    public void refute(List<RoundCondition> rounds, Schedule run) {
        refuted.add(rounds);
        groups.addFor(run);
        answers.values().removeIf(Optional::isEmpty);
    }

    /** Each way to make one round the next weaker, and to leave the last one out. */
    public List<WeakerRounds> weakenings(List<RoundCondition> rounds) {
        Map<String, List<RoundCondition>> weaker = new LinkedHashMap<>();
        for (int round = 0; round < rounds.size(); round++) {
            for (RoundCondition condition : order.below(rounds.get(round))) {
                String rest = condition.equals(RoundCondition.NOTHING)
                        ? "no condition"
                        : "only \"" + text.words(condition) + '"';
                weaker.put("round " + (round + 1) + " with " + rest, with(rounds, round, condition));
            }
        }
        if (rounds.size() > 1) {
            weaker.put("without round " + rounds.size(), rounds.subList(0, rounds.size() - 1));
        }
        return weaker.entrySet().stream()
                .map(each ->
                        new WeakerRounds(each.getKey(), against(each.getValue()).map(Supplier::get)))
                .toList();
    }

    /** What the counters do in these good rounds; empty if those narrow the range of none. */
    public Optional<CounterFacts> counters(List<RoundCondition> rounds) {
        Protocol<P> protocol = groups.all().get(0).group().protocol();
        if (rounds.size() <= perPhase
                || protocol.fields().fields().stream().noneMatch(it -> it.getType() == int.class)) {
            return Optional.empty();
        }
        List<List<GroupStates>> states = groups.all().stream()
                .flatMap(member -> member.group().statesAlong(demands(rounds, member)).stream())
                .filter(levels -> !levels.get(0).states().isEmpty())
                .toList();
        return states.isEmpty() ? Optional.empty() : CounterFacts.of(protocol, states);
    }

    private List<HearingDemand> demands(List<RoundCondition> rounds, FilterGroups.Member<P> member) {
        return rounds.stream().map(it -> order.demand(it, member.size())).toList();
    }

    /** Whether its conditions can ask for the quorums of the code. */
    public boolean hasQuorums() {
        return order.thresholds().stream().anyMatch(QuorumThreshold.class::isInstance);
    }

    /** Whether some process must hear all in one of the rounds. */
    public boolean needsAll(List<RoundCondition> rounds) {
        return rounds.stream().anyMatch(it -> ((it.each() | it.coordinator()) & 1) != 0);
    }

    /**
     * Searches a stable network until a run blocks: in all groups without a crash, and then with crashes. So many
     * processes stay live that they meet every threshold of the code but "all", and are a majority.
     *
     * @param isThorough whether to search longer prefixes before any crash, since no proof rules out that it blocks
     */
    public StableFindings stable(boolean isThorough) {
        boolean hasParameters = groups.all().stream()
                .anyMatch(member -> !member.size().parameters().isEmpty());
        List<FilterGroups.Member<P>> ascending = groups.all().stream()
                .sorted(Comparator.comparingInt(member -> member.size().n()))
                .toList();
        StableFindings findings = new StableFindings(hasParameters);
        ascending.forEach(member -> search(member, member.size().n(), findings));
        for (FilterGroups.Member<P> member : ascending) {
            if (isThorough && !findings.blocks() && member.group().deepen()) {
                search(member, member.size().n(), findings);
            }
        }
        for (FilterGroups.Member<P> member : ascending) {
            int leastLive = order.sufficient(order.every() & ~1, member.size());
            if (leastLive < member.size().n()) {
                search(member, leastLive, findings);
            }
        }
        return findings;
    }

    private void search(FilterGroups.Member<P> member, int leastLive, StableFindings findings) {
        GoodRoundGroup<P> group = member.group();
        if (!findings.blocks()) {
            findings.add(group.stable(leastLive), group.protocol(), group.options(), group.hasEveryState());
        }
    }

    /** Why there are no {@link #searchedSizes}. */
    public String whyNotSearched() {
        return groups.all().stream()
                .flatMap(member -> member.group().stopped().stream())
                .findFirst()
                .orElse("the constraints allow no group of 2 to " + FilterGroups.LARGEST + " processes");
    }

    /** The sizes of the groups whose search has not stopped, ascending. */
    public List<Integer> searchedSizes() {
        return groups.all().stream()
                .filter(member -> member.group().stopped().isEmpty())
                .map(member -> member.size().n())
                .distinct()
                .sorted()
                .toList();
    }
}
