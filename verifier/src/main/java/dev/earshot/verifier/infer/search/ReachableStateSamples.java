package dev.earshot.verifier.infer.search;

import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.GuidedRuns;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.infer.clauses.CandidateClause;
import dev.earshot.verifier.infer.clauses.ClauseGrammar;
import dev.earshot.verifier.infer.clauses.LiteralValuation;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.validation.ExecutedStructure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * States of runs: every invariant holds of them. Only the starts of runs and of phases are looked at, until a lemma is
 * wanted at another point.
 */
final class ReachableStateSamples {
    /** After so many batches, few false clauses are left for a search among all clauses. */
    static final int FOR_SEARCHING = 2;

    /** The first batch is so many times smaller. It only thins out candidates that the solver checks anyway. */
    private static final int FIRST_BATCH = 3;

    private static final int VALUES = 3;
    /** The rounds that a batch executes in the first group; the others get a quarter each. */
    private static final int BATCH = 1_200;

    private static final int MOST_BATCHES = 8;
    private static final int MOST_INSTANCES = 6;
    /** A batch is larger for phases of more rounds than these. */
    private static final int USUAL_PHASE = 4;

    private static final int CHUNK = 64;

    /** Ends a search when a run breaks a claim, which no invariant can mend. */
    static final class Refuted extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Refuted() {
            super("a run violates a claim", null, false, false);
        }
    }

    private final RoundSystem system;
    private final ClauseGrammar grammar;
    private final InferenceBudget budget;
    private final List<Source<?>> sources = new ArrayList<>();
    private final ProgramPoints points;
    /** By their point. Views are only appended. */
    private final Map<Integer, List<LiteralValuation>> views = new HashMap<>();

    /** Those of them that have contradicted a clause. */
    private final Map<Integer, List<LiteralValuation>> objecting = new HashMap<>();

    private final Set<Long> fingerprints = new HashSet<>();
    /** The literals by which states at the start of a phase are told apart. */
    private final BitSet live;

    private @Nullable Structure anyState;
    private @Nullable List<LiteralValuation> arbitrary;
    private boolean isEverywhere;
    private int states;
    /** Those that have looked at the points that are wanted now. */
    private int batches;

    private int seed;

    ReachableStateSamples(RoundSystem system, ClauseGrammar grammar, BitSet live, InferenceBudget budget) {
        this.live = live;
        this.system = system;
        this.grammar = grammar;
        this.budget = budget;
        this.points = new ProgramPoints(system);
    }

    /** Lets later batches run these instances among n processes, or some that are evenly spread among them. */
    <P extends RoundProcess<?, ?>> void include(int n, List<Protocol<P>> instances) {
        int rounds = sources.isEmpty() ? BATCH : n == 1 ? BATCH / 20 : BATCH / 4;
        rounds = rounds * Math.max(USUAL_PHASE, system.places().perPhase()) / USUAL_PHASE;
        int taken = Math.min(MOST_INSTANCES, instances.size());
        for (int i = 0; i < taken; i++) {
            sources.add(new Source<>(
                    instances.get(i * (instances.size() - 1) / Math.max(1, taken - 1)), n, rounds / taken));
        }
    }

    /** Executes another batch of runs, unless the last one has shown nothing new. */
    void extend() {
        if (batches++ < MOST_BATCHES) {
            seed++;
            sources.forEach(Source::sample);
        }
    }

    void extendTo(int least) {
        while (batches < least) {
            extend();
        }
    }

    int states() {
        return states;
    }

    /** The views so far. The first question about a point executes a batch for it. */
    List<LiteralValuation> at(int point) {
        if (!isWatched(point)) {
            isEverywhere = true;
            batches = 0;
            sources.forEach(source -> source.isSpent = false);
        }
        extendTo(1);
        return stored(point);
    }

    /** Whether a view at the point violates the clause. One that has violated another clause is asked first. */
    boolean contradict(CandidateClause clause, int point) {
        return contradictAfter(0, clause, point);
    }

    /** The same for a clause that has passed the first so many views. */
    boolean contradictAfter(int passed, CandidateClause clause, int point) {
        List<LiteralValuation> all = at(point);
        if (passed == all.size()) {
            return false;
        }
        List<LiteralValuation> telling = objecting.computeIfAbsent(point, any -> new ArrayList<>());
        if (clause.excludes(telling)) {
            return true;
        }
        for (int from = passed; from < all.size(); from += CHUNK) {
            budget.charge(CHUNK / InferenceBudget.VIEWS_PER_UNIT);
            List<LiteralValuation> chunk = all.subList(from, Math.min(all.size(), from + CHUNK));
            if (clause.excludes(chunk)) {
                chunk.stream()
                        .filter(it -> clause.excludes(List.of(it)))
                        .limit(1)
                        .forEach(telling::add);
                return true;
            }
        }
        return false;
    }

    private boolean isWatched(int point) {
        return isEverywhere || isOfPhaseStart(point);
    }

    /** Whether a phase starts at the point, or the opening. */
    boolean isOfPhaseStart(int point) {
        return point == 0 || point == system.places().opening();
    }

    private List<LiteralValuation> stored(int point) {
        return views.computeIfAbsent(point, any -> new ArrayList<>());
    }

    /** Adds a state of a run that the solver has found. */
    void add(int point, List<LiteralValuation> state) {
        at(point).addAll(state);
    }

    /** Takes a state that no lemma can exclude for an example, as far as these literals go. */
    void concede(int point, List<LiteralValuation> state, BitSet literals) {
        state.forEach(view -> at(point).add(view.restrictedTo(literals)));
    }

    /** Views of random states, most of which no run reaches. They show which lemmas say more than others. */
    List<LiteralValuation> arbitrary() {
        if (arbitrary == null) {
            extendTo(1);
            arbitrary = anyState == null ? List.of() : ArbitraryStates.like(anyState, system, grammar);
        }
        return arbitrary;
    }

    /** Uniformly random runs pass through good phases, guided ones reach rare states, and planned phases change leaders. */
    private final class Source<P extends RoundProcess<?, ?>> {
        private final Protocol<P> protocol;
        private final int n;
        private final int rounds;
        /** The protocol with the claims that uniform runs check. */
        private Protocol<P> watched;

        private @Nullable GuidedRuns<P> guided;
        private final int[] outline = grammar.outline();
        private long shape;
        private int left;
        /** Whether its last batch has shown nothing new. */
        private boolean isSpent;
        /** For each termination, the indices of the good rounds that may come next in this run. */
        private final Map<String, List<Integer>> underWay = new HashMap<>();

        Source(Protocol<P> protocol, int n, int rounds) {
            this.protocol = protocol;
            this.watched = protocol;
            this.n = n;
            this.rounds = rounds;
        }

        void sample() {
            if (isSpent) {
                return;
            }
            int known = fingerprints.size();
            left = size();
            for (Runnable kind : List.<Runnable>of(this::uniform, this::guided)) {
                try {
                    kind.run();
                } catch (ProtocolException | IllegalArgumentException e) {
                    // where runs cannot be made up, the solver's counterexamples do the same work more slowly

                }
            }
            isSpent = fingerprints.size() == known;
        }

        private int size() {
            return batches == 1 ? Math.max(1, rounds / FIRST_BATCH) : rounds;
        }

        private void uniform() {
            if (!breaksClaim(watched)) {
                return;
            }
            Set<String> unasked = unasked(watched.spec());
            if (unasked.isEmpty()) {
                throw new Refuted();
            }
            // a false claim that is not to be proved is no reason to stop
            watched = protocol.withClaims(spec -> spec.include(protocol.spec(), name -> !unasked.contains(name)));
            uniform();
        }

        private boolean breaksClaim(Protocol<P> sampled) {
            return Sampler.of(sampled, n)
                    .withoutTelling()
                    .partitionEvery(0)
                    .values(VALUES)
                    .seed(seed)
                    .sample(done -> 5 * left > 4 * size(), this::observe)
                    .failure()
                    .isPresent();
        }

        /** The claims and terminations that the system leaves out. */
        private Set<String> unasked(Spec<P> spec) {
            Set<String> names = new HashSet<>();
            spec.claims().forEach(claim -> names.add(claim.name()));
            spec.terminations().forEach(phases -> names.add(phases.name()));
            system.claims().forEach(claim -> names.remove(claim.name()));
            system.terminations().forEach(chain -> names.remove(chain.name()));
            return names;
        }

        private void guided() {
            if (guided == null) {
                guided = new GuidedRuns<>(protocol, n, protocol.spec().assumptions(), VALUES, 0);
                guided.observe(this::observe, usual -> !isEverywhere || batches % 3 == 0 ? usual : shape);
            }
            Set<String> claims = system.claims().stream()
                    .filter(it -> it.kind() != GuidedClaim.Kind.REACHABLE)
                    .map(GuidedClaim::name)
                    .collect(Collectors.toCollection(HashSet::new));
            system.terminations().stream()
                    .map(GoodRoundChain::name)
                    .filter(name -> isEverywhere && points.hasGaps(name))
                    .forEach(claims::add);
            int longest = Math.max(12, 6 * system.rounds().size());
            for (int run = 0; left-- > 0; run++) {
                boolean isByPhases = left < size() / (isEverywhere ? 4 : 2);
                if ((isByPhases ? guided.runPhases(claims, longest) : guided.run(claims, longest, run % 4 == 0))
                        .isPresent()) {
                    throw new Refuted();
                }
            }
        }

        private void observe(Lockstep<P> run) {
            left--;
            budget.spend(InferenceBudget.STATE * n / 2);
            if (!isWatched(system.places().place(run.round()))) {
                return;
            }
            budget.spend(InferenceBudget.STATE * n);
            Set<Integer> reached = reached(run);
            List<List<Object>> now = fields(run, run.now());
            List<List<Object>> initial = fields(run, run.initial());
            P any = run.now().processes().get(0);
            ExecutedStructure.Executed executed = new ExecutedStructure.Executed(
                    protocol.parameters(),
                    run.now().phase(),
                    any::rotating,
                    run.now().alive(),
                    HeardOfSets.silent(n),
                    new TreeMap<>(Map.of(Tense.NOW, now, Tense.INITIAL, initial)));
            try {
                Structure state = ExecutedStructure.of(system, executed).toBuilder()
                        .computed(
                                Vocabulary.COORDINATOR,
                                at -> new Value.Process(any.rotating((int) ((Value.Int) at.get(0)).value())
                                        .index()))
                        .build();
                List<LiteralValuation> seen = grammar.views(state);
                anyState = anyState == null ? state : anyState;
                shape = (long) system.places().place(run.round()) * (n + 1)
                        + (system.assumptions().isEmpty()
                                ? 0
                                : run.now().alive().size());
                for (int literal : outline) {
                    shape = shape * 1_000_003
                            + (seen.stream().allMatch(view -> view.masks[literal] == view.everyone()) ? 1 : 0);
                }
                for (LiteralValuation view : seen) {
                    boolean startsPhase = !isEverywhere && system.places().startsPhase(run.round());
                    long fingerprint = (startsPhase ? view.restrictedTo(live) : view).fingerprint();
                    for (int point : reached) {
                        if (fingerprints.add(fingerprint + point)) {
                            stored(point).add(view);
                        }
                    }
                }
                states++;
            } catch (ArithmeticException e) {
                // an input at the end of its range; other runs have smaller ones
            }
        }

        /** The points at which the run stands. */
        private Set<Integer> reached(Lockstep<P> run) {
            int round = system.places().place(run.round());
            Set<Integer> reached = new TreeSet<>(Set.of(round));
            for (GoodPhases<P> chain : protocol.spec().terminations()) {
                if (isEverywhere && points.hasGaps(chain.name())) {
                    List<Integer> next =
                            run.reading("good phases of " + protocol.name(), () -> next(chain, run, round));
                    underWay.put(chain.name(), next);
                    next.forEach(link -> reached.add(points.before(chain.name(), link)));
                }
            }
            return reached;
        }

        private List<Integer> next(GoodPhases<P> chain, Lockstep<P> run, int round) {
            List<Integer> next = new ArrayList<>();
            List<GoodPhases.Link<P>> links = chain.links();
            for (int link : underWay.getOrDefault(chain.name(), List.of())) {
                if (run.hasStepped() && link + 1 < links.size() && isGood(links.get(link), run)) {
                    next.add(link + 1);
                }
            }
            if (round == 0 && GoodPhaseWatch.canStart(chain, run)) {
                next.add(0);
            }
            return next;
        }

        private boolean isGood(GoodPhases.Link<P> link, Lockstep<P> run) {
            try {
                return link.conditions().stream().allMatch(condition -> condition.allows(run.before()));
            } catch (RuntimeException e) {
                // the author's condition throws, which the verification reports
                return false;
            }
        }

        private List<List<Object>> fields(Lockstep<P> run, Global<P> state) {
            return run.now().processes().stream()
                    .map(p -> Arrays.asList(protocol.fields().values(state.at(p))))
                    .toList();
        }
    }
}
