package dev.earshot.verifier.prove.reduction.senders;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Conjectures how the number of messages of a kind in a mailbox is bounded by the number of processes that send such a
 * message. It goes by the shapes of the hypotheses, and nothing here is trusted: see {@link CardinalityConjecture}.
 *
 * <p>A receiver that hears H counts C messages of the kind. With S for the honest senders of the kind and L for the
 * liars, C &lt;= S + L and S + H &lt;= C + n. What is left of a threshold argument then compares sets of senders, two at a
 * time.
 */
public final class SenderCountBounds {
    private static final Set<Role> COMPUTED = Set.of(Role.STATE, Role.STATE_PRIMED, Role.INITIAL);

    /** By part of a received message, the equation with what was sent. */
    private final Map<Function, Sent> sent = new HashMap<>();

    private final Var process = Var.fresh("q", Sort.PID);

    /** Conditions on {@link #process} that may say who is honest. */
    private final Set<Term> honest = new LinkedHashSet<>();

    /** Those of them that may also say that all hear the process. */
    private final Set<Term> kernels = new LinkedHashSet<>();

    private final SendGuardGuesser guards;
    private final Set<Function> mentioned = new HashSet<>();

    private record Sent(List<Var> arguments, Term value) {
        Term at(List<Term> others) {
            Map<Var, Term> values = new HashMap<>();
            for (int i = 0; i < others.size(); i++) {
                values.put(arguments.get(i), others.get(i));
            }
            return Rewriting.substitute(value, values);
        }
    }

    /**
     * For a proof from these hypotheses.
     *
     * @param named prepares a count for the solver, as those of the hypotheses will be
     */
    public SenderCountBounds(List<Term> hypotheses, UnaryOperator<Term> named) {
        hypotheses.forEach(hypothesis -> Rewriting.visit(hypothesis, this::equation));
        this.guards = new SendGuardGuesser(hypotheses);
        hypotheses.forEach(hypothesis -> mentioned.addAll(Rewriting.functions(hypothesis)));
        for (Term hypothesis : sent.isEmpty() ? List.<Term>of() : hypotheses) {
            // a set of faults has the liars if it is small, and the honest if it is large
            if (hypothesis instanceof Apply comparison && (comparison.is(Operator.LE) || comparison.is(Operator.LT))) {
                faults(comparison.argument(0), named).forEach(liar -> honest.add(Terms.not(liar)));
                faults(comparison.argument(1), named).forEach(kernels::add);
            }
        }
        honest.addAll(kernels);
    }

    /** For a proof in which no message is altered. */
    public static SenderCountBounds unaltered() {
        return new SenderCountBounds(List.of(), UnaryOperator.identity());
    }

    /**
     * A guess at the condition under which the process lies: by the assumptions, or else by a test of positions in these
     * formulas. It is false if nothing suggests liars.
     */
    public Term lies(Var sender, List<Term> formulas) {
        List<Term> guesses = new ArrayList<>();
        honest.forEach(each -> guesses.add(Terms.not(Rewriting.substitute(each, process, sender))));
        for (Term formula : formulas) {
            Rewriting.visit(formula, part -> {
                if (part instanceof Apply test
                        && (test.is(Operator.LT) || test.is(Operator.LE))
                        && test.free().size() == 1
                        && test.free().iterator().next().sort() == Sort.PID
                        && isOfPosition(test)
                        && !Rewriting.contains(test, Bind.class::isInstance)) {
                    Term ofSender =
                            Rewriting.substitute(test, test.free().iterator().next(), sender);
                    guesses.add(test.argument(0).free().isEmpty() ? Terms.not(ofSender) : ofSender);
                }
            });
        }
        return guesses.isEmpty() ? Literal.FALSE : guesses.get(0);
    }

    private void equation(Term part) {
        if (part instanceof Apply equation && equation.is(Operator.EQ)) {
            equation(equation.argument(0), equation.argument(1));
            equation(equation.argument(1), equation.argument(0));
        }
    }

    private void equation(Term left, Term right) {
        if (left instanceof Apply received
                && isOfPairs(received, Role.ENVIRONMENT)
                && received.arguments().stream().allMatch(Var.class::isInstance)
                && right.free().contains(received.argument(1))
                && received.free().containsAll(right.free())
                && !Rewriting.contains(right, part -> part instanceof Bind || isOfPairs(part, Role.ENVIRONMENT))) {
            List<Var> arguments =
                    received.arguments().stream().map(Var.class::cast).toList();
            sent.putIfAbsent((Function) received.symbol(), new Sent(arguments, right));
        }
    }

    private static boolean isOfPairs(Term term, Role role) {
        return term instanceof Apply apply
                && apply.symbol() instanceof Function function
                && function.role() == role
                && apply.arguments().size() >= 2
                && function.parameters().subList(0, 2).equals(List.of(Sort.PID, Sort.PID));
    }

    /** The conditions of the counts in a sum that speak of the network, or of positions alone. */
    private Stream<Term> faults(Term number, UnaryOperator<Term> named) {
        if (number instanceof Bind count && count.is(Binder.COUNT)) {
            // how many are alive says nothing of this round
            boolean isOfFaults = roles(count).contains(Role.HEARD) || isOfPosition(count);
            return Stream.of(count)
                    .filter(it -> isOfFaults)
                    .map(named)
                    .filter(Bind.class::isInstance)
                    .map(it -> Rewriting.instantiate((Bind) it, List.of(process)))
                    .filter(member -> !Rewriting.contains(member, Bind.class::isInstance));
        }
        return number instanceof Apply sum && (sum.is(Operator.ADD) || sum.is(Operator.MUL))
                ? sum.arguments().stream().flatMap(summand -> faults(summand, named))
                : Stream.empty();
    }

    /** The conjunct by which the condition on the sender says that some receiver hears it, if there is one. */
    public static Optional<Term> heard(Term condition, Var sender) {
        return conjuncts(condition).stream()
                .filter(part -> isOfPairs(part, Role.HEARD)
                        && ((Apply) part).argument(1).equals(sender))
                .findFirst();
    }

    /** Bounds on the set of the senders that satisfy the condition; none unless it is a part of a mailbox. */
    public List<CardinalityConjecture> bounds(Term condition, Var sender) {
        return heard(condition, sender)
                .map(heard -> bounds(condition, sender, heard))
                .orElse(List.of());
    }

    /** The conjuncts by which the condition says that a message was sent and heard, if the send has a guard. */
    public Optional<Term> guarded(Term condition, Var sender) {
        return guards.mailbox(condition, sender);
    }

    /** The condition without conjuncts on fields of which no hypothesis speaks, such as a flag that is known to be set. */
    public Term known(Term condition) {
        return Rewriting.rewrite(
                condition,
                part -> part instanceof Apply all && all.is(Operator.AND)
                        ? Terms.and(all.arguments().stream()
                                .filter(it -> mentioned.containsAll(Rewriting.functions(it)))
                                .toList())
                        : part);
    }

    /** As {@link #bounds}, where a message that was not sent is like one that was lost. */
    public List<CardinalityConjecture> guardedBounds(Term condition, Var sender) {
        Optional<Term> mailbox = guarded(condition, sender);
        List<CardinalityConjecture> bounds = new ArrayList<>();
        mailbox.ifPresent(whole -> bounds.addAll(bounds(condition, sender, whole)));
        if (mailbox.isEmpty() || guards.isClaimed(mailbox.get(), sender)) {
            bounds.addAll(bounds(condition, sender));
        }
        return bounds;
    }

    /** The bounds where these conjuncts of the condition say that the sender's message is in the mailbox. */
    private List<CardinalityConjecture> bounds(Term condition, Var sender, Term heard) {
        Term kind = Terms.and(conjuncts(condition).stream()
                .filter(part -> !conjuncts(heard).contains(part))
                .toList());
        Term sending = Rewriting.replace(
                kind,
                (function, arguments) -> sent.containsKey(function)
                        ? sent.get(function).at(arguments)
                        : Terms.apply(function, arguments));
        List<CardinalityConjecture> bounds = new ArrayList<>();
        if (!kind.equals(Literal.TRUE)) {
            bounds.add(new CardinalityConjecture(List.of(condition), List.of(heard)));
        }
        if (!kind.equals(Literal.TRUE) && sending.equals(kind)) {
            bounds.add(new CardinalityConjecture(List.of(condition), List.of(kind)));
            bounds.add(new CardinalityConjecture(List.of(kind, heard), List.of(condition, Literal.TRUE)));
        }
        for (Term each : honest) {
            Term isHonest = Rewriting.substitute(each, process, sender);
            if (!sending.equals(kind)) {
                bounds.addAll(withLiars(condition, heard, sending, isHonest));
            }
            // where all hear the honest, as in a good round
            Term surely = Terms.and(isHonest, sending);
            bounds.add(new CardinalityConjecture(List.of(surely), List.of(condition)));
            if (kernels.contains(each)) {
                bounds.add(new CardinalityConjecture(List.of(condition, isHonest), List.of(surely, heard)));
            }
        }
        return bounds;
    }

    /** The two bounds, and how the sets in them make up each other. */
    private static List<CardinalityConjecture> withLiars(Term received, Term heard, Term sending, Term honest) {
        Term surely = Terms.and(honest, sending);
        Term perhaps = Terms.or(Terms.not(honest), sending);
        List<CardinalityConjecture> bounds = new ArrayList<>();
        bounds.add(new CardinalityConjecture(List.of(received), List.of(perhaps)));
        bounds.add(new CardinalityConjecture(List.of(surely, heard), List.of(received, Literal.TRUE)));
        bounds.addAll(differByLiars(surely, perhaps, honest));
        return bounds;
    }

    /**
     * If a claim's set of senders has a case for the first positions, as in "lies or holds v", the bounds between it and
     * the set with the opposite case, "is honest and holds v".
     */
    public static List<CardinalityConjecture> cases(Term condition) {
        if (!(condition instanceof Apply both) || !(both.is(Operator.AND) || both.is(Operator.OR))) {
            return List.of();
        }
        Optional<Term> place = both.arguments().stream()
                .filter(SenderCountBounds::isOfPosition)
                .findFirst();
        if (place.isEmpty() || Collections.disjoint(roles(condition), COMPUTED)) {
            return List.of();
        }
        List<Term> rest = new ArrayList<>(both.arguments());
        rest.remove(place.get());
        Term other = Terms.not(place.get());
        return both.is(Operator.AND)
                ? differByLiars(condition, Terms.or(other, Terms.and(rest)), place.get())
                : differByLiars(Terms.and(other, Terms.or(rest)), condition, other);
    }

    private static List<Role> roles(Term term) {
        return Rewriting.functions(term).stream().map(Function::role).toList();
    }

    /** Whether it speaks of positions, and of nothing else but constants such as f. */
    private static boolean isOfPosition(Term condition) {
        return Rewriting.functions(condition).stream()
                .filter(function -> function.role() != Role.PARAMETER)
                .toList()
                .equals(List.of(Function.POSITION));
    }

    private static List<CardinalityConjecture> differByLiars(Term surely, Term perhaps, Term honest) {
        List<Term> all = List.of(Literal.TRUE);
        List<Term> both = List.of(honest, Terms.not(honest));
        List<Term> without = List.of(surely, Terms.not(honest));
        return List.of(
                new CardinalityConjecture(List.of(perhaps), without),
                new CardinalityConjecture(without, List.of(perhaps)),
                new CardinalityConjecture(all, both),
                new CardinalityConjecture(both, all));
    }

    static List<Term> conjuncts(Term formula) {
        return formula instanceof Apply all && all.is(Operator.AND) ? all.arguments() : List.of(formula);
    }
}
