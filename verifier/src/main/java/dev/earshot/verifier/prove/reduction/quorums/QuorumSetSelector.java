package dev.earshot.verifier.prove.reduction.quorums;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the few sets that a proof compares. It goes by marks, which say nothing, so it can only lose proofs.
 *
 * <p>The processes that a leaf names are <em>central</em>, and so are the sets that clauses have for them. One honest
 * member of each central set is <em>near</em>, and so are the sets for it. Near sets are compared. The processes that
 * tell two of them apart have no sets that are compared, so there is an end.
 */
public final class QuorumSetSelector {
    private final Function size;
    private final Set<TriggeredAxiom> marks = new LinkedHashSet<>();

    /** The patterns that a clause has in other tiers. */
    public interface DefaultTriggers {
        /** @param marked the variables for which only a mark or a defined function triggers it */
        List<List<Term>> patterns(Set<Var> marked);
    }

    /** @param size gives the size of a set */
    public QuorumSetSelector(Function size) {
        this.size = size;
    }

    static Term central(Term term) {
        return mark("central", term);
    }

    static Term near(Term term) {
        return mark("near", term);
    }

    static Term mark(String name, Term term) {
        return Terms.apply(Function.of(name + " " + term.sort(), List.of(term.sort()), Sort.BOOL, Role.SEED), term);
    }

    /** The marks for the clauses so far. */
    public List<TriggeredAxiom> marks() {
        return List.copyOf(marks);
    }

    /** The patterns of a clause. Its processes and sets are marked. */
    public List<List<Term>> patterns(Term matrix, DefaultTriggers usual) {
        Set<Var> processes = new LinkedHashSet<>();
        matrix.free().stream().filter(it -> it.sort() == Sort.PID).forEach(processes::add);
        List<List<Term>> bare = usual.patterns(processes);
        List<Term> sets = parts(matrix)
                .filter(part -> part instanceof Apply apply && apply.is(size))
                .map(part -> ((Apply) part).argument(0))
                .toList();
        parts(matrix)
                .filter(part -> part.sort() == Sort.PID && part.free().isEmpty())
                .forEach(process -> marks.add(TriggeredAxiom.of("focus", Terms.and(central(process), near(process)))));
        List<List<Term>> ofCentral = bare.stream()
                .map(it -> with(it, processes.stream().map(QuorumSetSelector::central)))
                .toList();
        // what a round computes is followed only for central processes
        List<List<Term>> ofNear = bare.stream()
                .map(it -> with(it, processes.stream().map(p -> isComputed(p, it) ? central(p) : near(p))))
                .toList();
        for (Term set : sets) {
            marks.add(new TriggeredAxiom("focus", central(set), ofCentral));
            marks.add(new TriggeredAxiom("focus", near(set), ofNear));
        }
        if (processes.size() < 2) {
            return usual.patterns(Set.of());
        }
        Set<List<Term>> patterns = new LinkedHashSet<>(ofNear);
        if (sets.stream().noneMatch(set -> set.free().containsAll(processes))) {
            patterns.addAll(ofOthers(matrix, processes, usual));
        }
        return List.copyOf(patterns);
    }

    /** For any processes that a relation joins already; without a relation, for any one beside near ones. */
    private static List<List<Term>> ofOthers(Term matrix, Set<Var> processes, DefaultTriggers usual) {
        List<Term> relations = parts(matrix)
                .filter(part -> part instanceof Apply apply
                        && apply.symbol() instanceof Function function
                        && function.role() != Role.PROXY
                        && function.role() != Role.SKOLEM
                        && processes.equals(Set.copyOf(apply.arguments())))
                .toList();
        List<List<Term>> patterns = new ArrayList<>();
        for (List<Term> bare : usual.patterns(processes)) {
            relations.forEach(relation -> patterns.add(with(bare, Stream.of(relation))));
        }
        for (Var any : relations.isEmpty() ? processes : Set.<Var>of()) {
            Set<Var> others = new LinkedHashSet<>(processes);
            others.remove(any);
            for (List<Term> pattern : usual.patterns(others)) {
                Stream<Term> own = pattern.stream().filter(it -> it.free().contains(any));
                patterns.add(with(pattern, Stream.concat(own, others.stream().map(QuorumSetSelector::near))));
            }
        }
        return patterns;
    }

    private static boolean isComputed(Var process, List<Term> pattern) {
        return pattern.stream().anyMatch(term -> !isSeed(term) && term.free().contains(process));
    }

    /** The pattern with these terms in the place of its marks of processes. */
    private static List<Term> with(List<Term> pattern, Stream<Term> terms) {
        return Stream.concat(pattern.stream().filter(it -> !isSeed(it)), terms)
                .distinct()
                .toList();
    }

    private static boolean isSeed(Term term) {
        return term instanceof Apply apply
                && apply.symbol() instanceof Function function
                && function.role() == Role.SEED
                && function.parameters().equals(List.of(Sort.PID));
    }

    private static Stream<Term> parts(Term term) {
        List<Term> parts = new ArrayList<>();
        Rewriting.visit(term, parts::add);
        return parts.stream();
    }
}
