package dev.earshot.verifier.prove.reduction;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.derivation.DerivationTrail;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.reduction.kernel.Kernel;
import dev.earshot.verifier.prove.reduction.quorums.QuorumAxioms;
import dev.earshot.verifier.prove.reduction.quorums.TriggeredAxiom;
import dev.earshot.verifier.prove.reduction.senders.CardinalityConjecture;
import dev.earshot.verifier.prove.reduction.senders.SenderCountBounds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces counts by sizes of sets.
 *
 * <p>{@code |{q : phi(q, a)}|} becomes {@code card(set_k(a))}, where a are the largest parts of phi without q; counts
 * that differ in those only share {@code set_k}, so equal parts give equal sets by congruence.
 */
final class Sets {
    static final Sort SET = Kernel.SET;
    static final Function CARD = Function.of("card", List.of(SET), Sort.INT, Role.SET);
    static final Function IN = Kernel.IN;

    /** Up to which number of members they are told apart one by one. */
    private static final int FEW = 2;

    /** On how many truth values that are the same for all members a count is split. */
    private static final int CASES = 3;

    private final ClauseEncoding encoding;
    private final Template.Holes holes = new Template.Holes();
    private final Map<Term, Function> sets = new LinkedHashMap<>();
    /** By skeleton, its set, with the holes for arguments. */
    private final Map<Term, Term> made = new LinkedHashMap<>();

    private final List<Clause> definitions = new ArrayList<>();
    /** The sets that are compared with a small number, and with which. */
    private final Set<List<Object>> few = new HashSet<>();

    /** The bounds without parameters that were stated. */
    private final Set<CardinalityConjecture> stated = new HashSet<>();

    private final SenderCountBounds senders;
    private final DerivationTrail trail;

    /** Positive while the sets of a bound are made. */
    private int derived;

    Sets(ClauseEncoding encoding, SenderCountBounds senders, DerivationTrail trail) {
        this.encoding = encoding;
        this.senders = senders;
        this.trail = trail;
        Var set = Var.fresh("s", SET);
        trail.defined(Terms.apply(CARD, set), Terms.count(holes.element, Terms.apply(IN, holes.element, set)));
    }

    /** The term with the sizes of sets in the place of counts. */
    Term withoutCounts(Term term) {
        return withoutCounts(term, new HashMap<>());
    }

    private Term withoutCounts(Term term, Map<Term, Term> done) {
        Term known = done.get(term);
        if (known == null) {
            if (term instanceof Apply apply) {
                List<Term> arguments = new ArrayList<>();
                apply.arguments().forEach(argument -> arguments.add(withoutCounts(argument, done)));
                known = Terms.rebuild(apply.symbol(), arguments);
                few(known);
            } else if (term instanceof Bind bind) {
                known = counted(
                        withoutCounts(bind.body(), done),
                        bind.variable(),
                        encoding.has(EncodingFeature.BY_QUORUMS) ? CASES : 0);
                trail.counted(bind, known);
            } else {
                known = term;
            }
            done.put(term, known);
        }
        return known;
    }

    /** Split into cases, "equals this option" gives the same sets as "is empty" and "holds this value". */
    private Term counted(Term body, Var element, int cases) {
        if (cases == 0) {
            return Terms.apply(CARD, set(body, element));
        }
        return new Template(body, element, holes)
                .arguments().stream()
                        .filter(it -> it.sort() == Sort.BOOL)
                        .findFirst()
                        .map(test -> Terms.ite(
                                test,
                                counted(
                                        Rewriting.rewrite(body, it -> it == test ? Literal.TRUE : it),
                                        element,
                                        cases - 1),
                                counted(
                                        Rewriting.rewrite(body, it -> it == test ? Literal.FALSE : it),
                                        element,
                                        cases - 1)))
                        .orElseGet(() -> counted(body, element, 0));
    }

    /**
     * What is true of the counts that the matrix adds up: two sets have as many members as their union and their
     * intersection. So a sum is compared with other sets as one set is.
     *
     * @param variables those that the facts may speak of
     */
    static List<Term> ofSums(Term matrix, Set<Var> variables) {
        Set<Term> facts = new LinkedHashSet<>();
        Rewriting.visit(matrix, part -> {
            if (part instanceof Apply sum && sum.is(Operator.ADD) && variables.containsAll(sum.free())) {
                facts.addAll(ofSum(sum));
            }
        });
        return List.copyOf(facts);
    }

    /** Only counts that look at the same fields are joined; unions of all others drown proofs on altered messages. */
    private static List<Term> ofSum(Apply sum) {
        List<Term> facts = new ArrayList<>();
        Var q = Var.fresh("q", Sort.PID);
        Map<Set<Term>, Term> unions = new HashMap<>();
        for (Term summand : sum.arguments()) {
            Term factor =
                    summand instanceof Apply multiple && multiple.is(Operator.MUL) ? multiple.argument(1) : summand;
            if (factor instanceof Bind count) {
                Term member = Rewriting.instantiate(count, List.of(q));
                Term union = unions.get(fields(member, q));
                if (union != null) {
                    facts.add(Terms.eq(
                            Terms.add(Terms.count(q, union), count),
                            Terms.add(
                                    Terms.count(q, Terms.or(union, member)),
                                    Terms.count(q, Terms.and(union, member)))));
                }
                unions.merge(fields(member, q), member, Terms::or);
            }
        }
        return facts;
    }

    private static Set<Term> fields(Term member, Var q) {
        Set<Term> fields = new HashSet<>();
        Rewriting.visit(member, part -> {
            if (part instanceof Apply apply
                    && apply.symbol() instanceof Function
                    && apply.arguments().contains(q)) {
                fields.add(part);
            }
        });
        return fields;
    }

    /**
     * The processes for which a clause speaks of sets of their own. Sets are compared by processes that tell them
     * apart; if these had sets again, there would be no end.
     */
    Set<Var> makers(Term matrix) {
        Set<Var> makers = new LinkedHashSet<>();
        if (!encoding.has(EncodingFeature.PARTS)) {
            Rewriting.visit(matrix, part -> {
                if (part instanceof Apply apply && apply.is(CARD)) {
                    apply.free().stream().filter(it -> it.sort() == Sort.PID).forEach(makers::add);
                }
            });
        }
        return makers;
    }

    /** What is known of the sets made so far. */
    List<Clause> definitions() {
        return List.copyOf(definitions);
    }

    /** What is known of the sets made so far, and of all sets. */
    List<Clause> axioms() {
        List<Clause> all = new ArrayList<>(definitions);
        if (!sets.isEmpty()) {
            all.addAll(SetAxioms.ofAllSets(encoding));
        }
        return all;
    }

    /** What {@link EncodingFeature#BY_QUORUMS} knows of sets in the place of {@link #axioms}, for a proof about these formulas. */
    List<Clause> quorums(List<Term> formulas) {
        Term lies = senders.lies(holes.element, formulas);
        Term liars = set(lies, holes.element);
        QuorumAxioms quorums = new QuorumAxioms(CARD, IN, liars);
        quorums.define(trail);
        List<TriggeredAxiom> rules = new ArrayList<>(quorums.axioms());
        made.forEach((skeleton, part) -> SenderCountBounds.heard(skeleton, holes.element)
                .filter(heard -> !heard.equals(skeleton))
                .ifPresent(heard -> {
                    if (((Apply) heard).argument(0) instanceof Var receiver
                            && part.free().contains(receiver)) {
                        rules.add(quorums.forOtherReceivers(part, receiver));
                    }
                    mailbox(heard).ifPresent(whole -> rules.add(quorums.inMailbox(part, whole)));
                    senders.guarded(skeleton, holes.element)
                            .filter(whole -> encoding.has(EncodingFeature.GUARDS) && !whole.equals(skeleton))
                            .flatMap(this::mailbox)
                            .ifPresent(whole -> rules.add(quorums.inMailbox(part, whole)));
                }));
        List<Clause> all = new ArrayList<>(definitions);
        rules.forEach(rule -> all.add(Clause.of(rule)));
        return all;
    }

    /** The set of those who are heard. Its size helps only if something is said of it. */
    private Optional<Term> mailbox(Term heard) {
        return sets.containsKey(new Template(heard, holes.element, holes).skeleton())
                ? Optional.of(set(heard, holes.element))
                : Optional.empty();
    }

    private Term set(Term body, Var element) {
        Template template = new Template(body, element, holes);
        Function set = sets.get(template.skeleton());
        if (set == null) {
            set = Function.of(
                    "set" + (sets.size() + 1),
                    template.parameters().stream().map(Var::sort).toList(),
                    SET,
                    Role.SET);
            sets.put(template.skeleton(), set);
            define(set, template.parameters(), template.skeleton());
        }
        return Terms.apply(set, template.arguments());
    }

    private void define(Function set, List<Var> parameters, Term skeleton) {
        Term made = Terms.apply(set, List.copyOf(parameters));
        this.made.put(skeleton, made);
        trail.set(made, holes.element, skeleton);
        Term in = Terms.apply(IN, holes.element, made);
        Set<List<Term>> patterns = new LinkedHashSet<>();
        patterns.add(List.of(in));
        Rewriting.visit(skeleton, part -> {
            if (!encoding.has(EncodingFeature.BY_QUORUMS)
                    && part instanceof Apply apply
                    && apply.free().contains(holes.element)
                    && Triggers.isPattern(apply)) {
                patterns.add(parameters.isEmpty() ? List.of(apply) : List.of(apply, made));
            }
        });
        List<Var> variables = new ArrayList<>(parameters);
        variables.add(holes.element);
        definitions.add(
                new Clause("members of " + set.name(), variables, Terms.eq(in, skeleton), List.copyOf(patterns)));
        if (parameters.size() == 1 && parameters.get(0).sort() == Sort.INT) {
            RingAxioms.ofSize(Terms.apply(CARD, made), holes.element, skeleton, parameters.get(0))
                    .ifPresent(bound -> fact(made, parameters, bound));
        }
        if (encoding.has(EncodingFeature.PARTS)) {
            structure(made, parameters, skeleton);
        }
        if (encoding.has(EncodingFeature.BY_SENDERS)) {
            bySenders(made, parameters, skeleton);
        }
    }

    /** Relates the set to a few others that are chosen for it, or marks it to be compared with all marked sets. */
    private void bySenders(Term made, List<Var> parameters, Term skeleton) {
        Term before = Rewriting.replace(skeleton, (function, at) -> Terms.apply(Triggers.before(function), at));
        if (encoding.has(EncodingFeature.FEW_INSTANCES) && before != skeleton) {
            Term earlier = encoding.has(EncodingFeature.GUARDS) ? senders.known(before) : before;
            bound(made, parameters, new CardinalityConjecture(List.of(earlier), List.of(skeleton)));
            if (!encoding.has(EncodingFeature.LARGE_SETS)) {
                bound(made, parameters, new CardinalityConjecture(List.of(skeleton), List.of(earlier)));
            }
        } else if (SenderCountBounds.heard(skeleton, holes.element).isEmpty()) {
            fact(made, parameters, SetAxioms.isCompared(made));
            if (derived == 0) {
                SenderCountBounds.cases(skeleton).forEach(bound -> bound(made, parameters, bound));
            }
        }
        List<CardinalityConjecture> bounds = encoding.has(EncodingFeature.GUARDS)
                ? senders.guardedBounds(skeleton, holes.element)
                : senders.bounds(skeleton, holes.element);
        bounds.forEach(bound -> bound(made, parameters, bound));
    }

    /** The bound holds, or a process is an exception. A function of its own gives that process for all parameters. */
    private void bound(Term made, List<Var> parameters, CardinalityConjecture bound) {
        derived++;
        Term holds = bound.holds(this::size);
        derived--;
        Term exception = bound.exception();
        List<Var> used = parameters.stream()
                .filter(it -> holds.free().contains(it) || exception.free().contains(it))
                .toList();
        if (used.isEmpty() && !stated.add(bound)) {
            return;
        }
        Function witness = Function.of(
                "exception " + definitions.size(), used.stream().map(Var::sort).toList(), Sort.PID, Role.SKOLEM);
        Term process = Terms.apply(witness, List.copyOf(used));
        fact(
                made,
                used.isEmpty() ? used : parameters,
                Terms.or(holds, Rewriting.substitute(exception, holes.element, process)));
    }

    /** Where a size is compared with 1 or 2, the members are told apart one by one: "at most one" is "no two". */
    private void few(Term term) {
        if (!(term instanceof Apply comparison) || !comparison.is(Operator.LE) && !comparison.is(Operator.EQ)) {
            return;
        }
        Term left = comparison.argument(0);
        Term right = comparison.argument(1);
        if (left instanceof Apply size && size.is(CARD) && right instanceof Literal most) {
            few((Function) ((Apply) size.argument(0)).symbol(), most.value());
        }
        if (right instanceof Apply size && size.is(CARD) && left instanceof Literal least) {
            few((Function) ((Apply) size.argument(0)).symbol(), least.value() - 1);
        }
    }

    private void few(Function set, long most) {
        if (most < 1 || most > FEW || !few.add(List.of(set, most))) {
            return;
        }
        List<Var> parameters =
                set.parameters().stream().map(sort -> Var.fresh("a", sort)).toList();
        Term made = Terms.apply(set, List.copyOf(parameters));
        Term size = Terms.apply(CARD, made);
        List<Term> witnesses = new ArrayList<>();
        List<Term> members = new ArrayList<>();
        List<Var> variables = new ArrayList<>(parameters);
        for (int i = 0; i <= most; i++) {
            Function witness = Function.of(
                    "member " + i + " of " + (most + 1) + " in " + set.name(), set.parameters(), Sort.PID, Role.SKOLEM);
            witnesses.add(Terms.apply(witness, List.copyOf(parameters)));
            Var member = Var.fresh("e", Sort.PID);
            members.add(member);
            variables.add(member);
        }
        Term isFew = Terms.le(size, Terms.integer(most));
        List<Term> patterns =
                members.stream().map(member -> Terms.apply(IN, member, made)).toList();
        definitions.add(new Clause(
                "more than " + most + " in " + set.name(),
                parameters,
                Terms.or(isFew, different(witnesses, made)),
                parameters.isEmpty() ? List.of() : List.of(List.of(made))));
        definitions.add(new Clause(
                "at most " + most + " in " + set.name(),
                variables,
                Terms.or(Terms.not(isFew), Terms.not(different(members, made))),
                List.of(patterns)));
    }

    /** That the processes are in the set, and no two of them the same. */
    private static Term different(List<Term> processes, Term set) {
        List<Term> all = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            all.add(Terms.apply(IN, processes.get(i), set));
            for (int j = 0; j < i; j++) {
                all.add(Terms.not(Terms.eq(processes.get(i), processes.get(j))));
            }
        }
        return Terms.and(all);
    }

    /** How the size follows from the sizes of the parts of the formula. */
    private void structure(Term made, List<Var> parameters, Term skeleton) {
        if (!(skeleton instanceof Apply apply)) {
            return;
        }
        Term size = Terms.apply(CARD, made);
        if (apply.is(Operator.AND) || apply.is(Operator.OR)) {
            boolean conjunction = apply.is(Operator.AND);
            List<Term> parts = apply.arguments();
            List<Term> front = parts.subList(0, parts.size() - 1);
            Term first = size(conjunction ? Terms.and(front) : Terms.or(front));
            Term second = size(parts.get(parts.size() - 1));
            Term both = Terms.add(first, second);
            fact(made, parameters, conjunction ? Terms.le(size, first) : Terms.le(first, size));
            fact(made, parameters, conjunction ? Terms.le(size, second) : Terms.le(second, size));
            fact(made, parameters, conjunction ? Terms.le(both, Terms.add(Terms.n(), size)) : Terms.le(size, both));
        } else if (apply.is(Operator.NOT)) {
            fact(made, parameters, Terms.eq(Terms.add(size, size(apply.argument(0))), Terms.n()));
        } else if (apply.is(Operator.EQ) && isSingleton(apply.argument(0), apply.argument(1))) {
            fact(made, parameters, Terms.le(size, Terms.integer(1)));
        }
    }

    private boolean isSingleton(Term left, Term right) {
        return left == holes.element && !right.free().contains(holes.element)
                || right == holes.element && !left.free().contains(holes.element);
    }

    private Term size(Term skeleton) {
        return skeleton.free().contains(holes.element)
                ? Terms.apply(CARD, set(skeleton, holes.element))
                : Terms.ite(skeleton, Terms.n(), Terms.integer(0));
    }

    private void fact(Term made, List<Var> parameters, Term fact) {
        List<List<Term>> patterns = parameters.isEmpty() ? List.of() : List.of(List.of(made));
        definitions.add(
                new Clause("size of " + ((Function) ((Apply) made).symbol()).name(), parameters, fact, patterns));
    }
}
