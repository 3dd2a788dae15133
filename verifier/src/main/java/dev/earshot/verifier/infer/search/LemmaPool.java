package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.clauses.CandidateClause;
import dev.earshot.verifier.infer.clauses.ClauseExceptions;
import dev.earshot.verifier.infer.clauses.ClauseGrammar;
import dev.earshot.verifier.infer.clauses.ConjectureGenerator;
import dev.earshot.verifier.infer.clauses.LiteralValuation;
import dev.earshot.verifier.infer.clauses.SeparatingClauseFinder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The clauses that have become lemmas, and those among them that need no search: the basics and the conjectures. */
final class LemmaPool {
    /** About so many arbitrary views are looked at for implications. */
    private static final int SEPARATED_VIEWS = 50;

    private final ClauseGrammar grammar;
    private final ConjectureGenerator generator;
    private final ReachableStateSamples examples;
    private final InferenceBudget budget;
    private final Map<String, CandidateLemma> lemmas = new HashMap<>();
    private final Map<Integer, List<CandidateLemma>> basics = new HashMap<>();
    private final Map<Integer, List<CandidateLemma>> conjectures = new HashMap<>();
    private final Map<List<Object>, List<CandidateLemma>> implications = new HashMap<>();
    private final Map<Integer, List<CandidateClause>> untestedConjectures = new HashMap<>();
    private final Map<List<Object>, ClauseExceptions> exceptions = new HashMap<>();
    private final Set<CandidateLemma> conjectured = new HashSet<>();
    /** Which of the arbitrary states a lemma excludes. */
    private final Map<CandidateLemma, BitSet> excluded = new HashMap<>();

    private @Nullable List<CandidateClause> invariants;

    LemmaPool(
            ClauseGrammar grammar,
            ConjectureGenerator generator,
            ReachableStateSamples examples,
            InferenceBudget budget) {
        this.grammar = grammar;
        this.generator = generator;
        this.examples = examples;
        this.budget = budget;
    }

    int size() {
        return lemmas.size();
    }

    CandidateLemma lemma(CandidateClause clause) {
        budget.spend(InferenceBudget.LEMMA);
        Term term = clause.term(grammar);
        CandidateLemma lemma = lemmas.computeIfAbsent(
                CandidateClause.key(term), any -> new CandidateLemma(clause, term, clause.cost(grammar)));
        lemma.families.add(clause.family());
        return lemma;
    }

    /** Rejects the lemma at a point. */
    void giveUp(CandidateLemma.AtPoint lemma) {
        lemma.lemma().reject(lemma.point());
        budget.giveUpLemma();
    }

    boolean isBasic(CandidateLemma lemma) {
        return basics.values().stream().anyMatch(it -> it.contains(lemma));
    }

    /** The basics at a point, if a goal has asked for them. */
    List<CandidateLemma.AtPoint> basicsSoFar(int point) {
        return basics.getOrDefault(point, List.of()).stream()
                .filter(it -> it.isPlausible(point, examples))
                .map(it -> it.at(point))
                .toList();
    }

    /** Whether it is a basic or a conjecture. */
    boolean isConjectured(CandidateLemma lemma) {
        return conjectured.contains(lemma);
    }

    /** The share of arbitrary states that the lemma excludes. */
    double strength(CandidateLemma lemma) {
        return (double) excluded(lemma).cardinality() / (examples.arbitrary().size() + 1);
    }

    private BitSet excluded(CandidateLemma lemma) {
        return excluded.computeIfAbsent(lemma, any -> {
            List<LiteralValuation> views = examples.arbitrary();
            budget.charge(views.size() / 2);
            BitSet bits = new BitSet();
            IntStream.range(0, views.size())
                    .filter(i -> lemma.excludes(views.subList(i, i + 1)))
                    .forEach(bits::set);
            return bits;
        });
    }

    /**
     * The strongest single facts about one process that no sample contradicts: bounds, and what each round resets. None
     * of them is true of every state.
     *
     * @param symbols of which they may speak
     */
    List<CandidateLemma.AtPoint> basics(int point, Set<Function> symbols) {
        return strongest(basics.computeIfAbsent(point, any -> plausible(grammar.singles(), point)), point, symbols);
    }

    /**
     * The {@link #basics}, and the strongest implications between two facts about one process, such as that a vote has a
     * value once it has a ballot. They spare the search counterexamples that are merely malformed.
     */
    List<CandidateLemma.AtPoint> localFacts(int point, Set<Function> symbols) {
        examples.extendTo(ReachableStateSamples.FOR_SEARCHING);
        List<CandidateLemma> all = new ArrayList<>();
        basics(point, symbols).forEach(it -> all.add(it.lemma()));
        BitSet literals = grammar.relatedOver(symbols);
        literals.stream()
                .filter(i -> grammar.literals.get(i).term().free().contains(ClauseGrammar.Q))
                .forEach(literals::clear);
        all.addAll(implications.computeIfAbsent(List.of(point, literals), any -> implications(point, literals)));
        return strongest(all, point, symbols);
    }

    private List<CandidateLemma> implications(int point, BitSet literals) {
        SeparatingClauseFinder finder =
                new SeparatingClauseFinder(grammar, examples.at(point), literals, budget::spend);
        List<CandidateClause> found = new ArrayList<>();
        List<LiteralValuation> views = examples.arbitrary();
        for (int i = 0; i < views.size(); i += 1 + views.size() / SEPARATED_VIEWS) {
            finder.separate(
                    views.subList(i, i + 1),
                    List.copyOf(found),
                    2,
                    2,
                    it -> found.add(it.of(ConjectureFamily.IMPLICATIONS)));
        }
        return plausible(found, point);
    }

    private List<CandidateLemma.AtPoint> strongest(List<CandidateLemma> all, int point, Set<Function> symbols) {
        List<CandidateLemma> strongest = new ArrayList<>();
        for (CandidateLemma each : all) {
            if (each.speaksOnlyOf(symbols)
                    && !excluded(each).isEmpty()
                    && strongest.stream().noneMatch(it -> seemsToImply(it, each))
                    && each.isPlausible(point, examples)) {
                strongest.removeIf(it -> seemsToImply(each, it));
                strongest.add(each);
            }
        }
        return strongest.stream().map(it -> it.at(point)).toList();
    }

    private boolean seemsToImply(CandidateLemma strong, CandidateLemma weak) {
        BitSet more = (BitSet) excluded(weak).clone();
        more.andNot(excluded(strong));
        return more.isEmpty();
    }

    /** The conjectures that exclude the state and no sample. Most are never needed, and so are never tested. */
    List<CandidateLemma> conjecturesAgainst(List<LiteralValuation> state, int point) {
        List<CandidateClause> untested = untestedConjectures.computeIfAbsent(point, any -> conjectures());
        Map<Boolean, List<CandidateClause>> excluding =
                untested.stream().collect(Collectors.partitioningBy(it -> it.excludes(state)));
        untestedConjectures.put(point, excluding.getOrDefault(false, List.of()));
        budget.spend(untested.size() / 4);
        List<CandidateLemma> tested = conjectures.computeIfAbsent(point, any -> new ArrayList<>());
        tested.addAll(plausible(excluding.getOrDefault(true, List.of()), point));
        return tested.stream().filter(it -> it.excludes(state)).toList();
    }

    /**
     * The conjectures with a count that are true only with an exception, and then still exclude the state. The search finds
     * the weaker forms of other conjectures by itself.
     *
     * @param symbols of which an exception may speak
     */
    List<CandidateLemma> exceptionsAgainst(List<LiteralValuation> state, int point, Set<Function> symbols) {
        List<CandidateClause> all = conjectures();
        budget.spend(all.size() / 4);
        BitSet literals = grammar.relatedOver(symbols);
        ClauseExceptions mending = exceptions.computeIfAbsent(
                List.of(point, literals),
                any -> new ClauseExceptions(grammar, examples.at(point), literals, budget::spend));
        return all.stream()
                .filter(it -> it.counts() && it.excludes(state))
                .flatMap(it -> mending.against(state, it).stream())
                .map(this::mended)
                .toList();
    }

    private CandidateLemma mended(CandidateClause conjecture) {
        CandidateLemma lemma = lemma(conjecture);
        lemma.families.add(ConjectureFamily.EXCEPTIONS);
        return lemma;
    }

    private List<CandidateClause> conjectures() {
        if (invariants == null) {
            invariants = generator.invariants();
        }
        return invariants;
    }

    /** The cheapest first. */
    private List<CandidateLemma> plausible(List<CandidateClause> clauses, int point) {
        budget.spend(clauses.size() * InferenceBudget.STATE / 10);
        List<CandidateLemma> plausible = clauses.stream()
                .filter(it -> !examples.contradict(it, point))
                .map(this::lemma)
                .distinct()
                .sorted(Comparator.comparingDouble(it -> it.cost))
                .toList();
        conjectured.addAll(plausible);
        return plausible;
    }

    String name(CandidateLemma.AtPoint lemma) {
        return grammar.name(lemma.term());
    }
}
