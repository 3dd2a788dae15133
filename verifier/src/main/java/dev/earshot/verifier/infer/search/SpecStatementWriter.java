package dev.earshot.verifier.infer.search;

import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.infer.clauses.ClauseNamer;
import dev.earshot.verifier.infer.clauses.JavaClaimPrinter;
import dev.earshot.verifier.infer.clauses.StateAccessPaths;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns lemmas into named invariants, and into the statements of a specification. */
public final class SpecStatementWriter {
    static final CodePlace PLACE = new CodePlace("inferred", 0);

    private final Protocol<?> protocol;
    private final StateAccessPaths parts;
    private final Set<String> taken;

    /** @param taken names that the invariants must not have */
    SpecStatementWriter(Protocol<?> protocol, StateAccessPaths parts, Set<String> taken) {
        this.protocol = protocol;
        this.parts = parts;
        this.taken = new HashSet<>(taken);
    }

    /** One invariant for all rounds at which a lemma reads alike. */
    List<InvariantSearch.Invariant> of(List<CandidateLemma.AtPoint> lemmas) {
        Map<List<Object>, List<CandidateLemma.AtPoint>> alike = new LinkedHashMap<>();
        lemmas.forEach(each -> alike.computeIfAbsent(
                        List.of(each.lemma(), JavaClaimPrinter.of(each.term(), parts, List.of())),
                        any -> new ArrayList<>())
                .add(each));
        return alike.values().stream().map(this::invariant).toList();
    }

    /** What the lemmas say of the ends of good rounds. */
    List<InvariantSearch.GoodRoundLemma> steps(List<CandidateLemma.AtPoint> lemmas, ProgramPoints points) {
        Map<Integer, List<Term>> byPoint = new TreeMap<>();
        lemmas.forEach(each ->
                byPoint.computeIfAbsent(each.point(), any -> new ArrayList<>()).add(each.term()));
        List<InvariantSearch.GoodRoundLemma> steps = new ArrayList<>();
        byPoint.forEach((point, terms) -> {
            ProgramPoints.Gap gap = points.gap(point);
            String name = terms.stream().map(it -> ClauseNamer.of(it, parts)).collect(Collectors.joining("; "));
            Term all = Terms.and(terms);
            steps.add(new InvariantSearch.GoodRoundLemma(
                    gap.termination(),
                    gap.link(),
                    all,
                    "spec.afterGoodRound(" + quoted(gap.termination()) + ", " + (gap.link() + 1) + ", " + quoted(name)
                            + ",\n        g -> "
                            + terms.stream().map(this::conjunct).collect(Collectors.joining(" && ")) + ");"
                            + comment(all, List.of()),
                    families(lemmas.stream().filter(it -> it.point() == point))));
        });
        return steps;
    }

    private String conjunct(Term lemma) {
        String java = JavaClaimPrinter.of(lemma, parts, List.of()).orElseGet(lemma::toString);
        return lemma instanceof Bind ? java : "(" + java + ")";
    }

    private InvariantSearch.Invariant invariant(List<CandidateLemma.AtPoint> readings) {
        Term term = readings.get(0).term();
        Optional<GuidedClaim> property = readings.get(0).lemma().property;
        String name = FoundNames.unused(
                property.map(it -> it.name() + " is kept").orElseGet(() -> ClauseNamer.of(term, parts)), taken);
        GuidedClaim claim = new GuidedClaim(
                Rewriting.speaksOfStart(term) ? GuidedClaim.Kind.INVARIANT_SINCE_START : GuidedClaim.Kind.INVARIANT,
                name,
                PLACE,
                readings.stream()
                        .sorted(Comparator.comparingInt(CandidateLemma.AtPoint::point))
                        .map(it -> new GuidedClaim.At(it.point(), it.term(), List.of()))
                        .toList());
        return new InvariantSearch.Invariant(
                claim,
                JavaClaimPrinter.of(term, parts, List.of())
                        .map(java -> "spec.invariant(" + quoted(name) + ",\n        "
                                + (Rewriting.speaksOfStart(term) ? "(init, g) -> " : "g -> ") + atItsRounds(claim, java)
                                + ";"
                                + comment(term, namedRounds(claim)))
                        .orElseGet(() -> "// state "
                                + quoted(property.map(GuidedClaim::name).orElse(name)) + " with spec.invariant"),
                families(readings.stream()));
    }

    /** Says what the author must open before the Java compiles. */
    private String comment(Term term, List<Class<?>> rounds) {
        Set<AnnotatedElement> named = new LinkedHashSet<>(JavaClaimPrinter.named(term, parts));
        named.addAll(rounds);
        String comment = parts.access().comment(named);
        return comment.isEmpty() ? "" : comment + "; verify --save-lemmas needs no such edit";
    }

    private static List<ConjectureFamily> families(Stream<CandidateLemma.AtPoint> lemmas) {
        return lemmas.flatMap(it -> it.lemma().families.stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** The name as a literal of Java. */
    public static String quoted(String name) {
        return '"' + name.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    /** The rounds after which it holds; none if it holds after all, or if their classes do not tell them apart. */
    private List<Class<?>> namedRounds(GuidedClaim claim) {
        List<Class<?>> rounds = protocol.rounds();
        long names = rounds.stream()
                .map(Class::getCanonicalName)
                .filter(Objects::nonNull)
                .distinct()
                .count();
        if (claim.at().size() == rounds.size() || protocol.roundOrder().opening() > 0 || names < rounds.size()) {
            return List.of();
        }
        return IntStream.range(0, rounds.size())
                .filter(round -> claim.at((round + 1) % rounds.size()).isPresent())
                .<Class<?>>mapToObj(rounds::get)
                .toList();
    }

    private String atItsRounds(GuidedClaim claim, String java) {
        List<Class<?>> rounds = protocol.rounds();
        if (claim.at().size() == rounds.size()) {
            return java + ")";
        }
        RoundOrder order = protocol.roundOrder();
        List<Class<?>> named = namedRounds(claim);
        if (!named.isEmpty()) {
            return named.stream()
                    .map(round -> parts.name(round) + ".class")
                    .collect(Collectors.joining(", ", java + ")\n        .after(", ")"));
        }
        // names the rounds at which it is stated, or the others, whichever are fewer
        boolean isRare = 2 * claim.at().size() < rounds.size();
        return IntStream.range(0, rounds.size())
                .filter(round -> claim.at(round).isPresent() == isRare)
                .mapToObj(round -> (isRare ? "g.round() != " : "g.round() == ") + number(order, round))
                .collect(Collectors.joining(
                        isRare ? " && " : " || ", "", " || " + (java.contains(" ? ") ? "(" + java + ")" : java) + ")"));
    }

    private static String number(RoundOrder order, int round) {
        return round < order.opening()
                ? Integer.toString(round)
                : order.perPhase() + " * g.phase()" + (round == 0 ? "" : " + " + round);
    }
}
