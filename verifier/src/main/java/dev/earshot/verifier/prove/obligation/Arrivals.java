package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Facts about messages that may be altered: which ones arrived unaltered, and how far the others can distort a
 * receiver's counts.
 */
final class Arrivals {
    private static final String OF_COUNTS = "altered messages";

    private final RoundRelation relation;
    private final Arrival arrival;

    private Arrivals(RoundRelation relation, Arrival arrival) {
        this.relation = relation;
        this.arrival = arrival;
    }

    /** Nothing, where messages are never altered. */
    static List<Labelled> of(RoundRelation relation, List<Labelled> operators) {
        return relation.arrival()
                .map(it -> new Arrivals(relation, it).all(operators))
                .orElse(List.of());
    }

    /**
     * The facts of {@link #of}, joined into one premise. Those on counts follow from the others, so pruning would drop
     * them if they stood alone. They are included only if an assumption counts the senders that a process safely hears
     * of.
     */
    static List<Labelled> premises(RoundRelation relation, List<Labelled> operators, Term assumed) {
        Set<Term> counts = new LinkedHashSet<>();
        Rewriting.visit(assumed, part -> count(part, counts));
        boolean helps = counts.stream()
                .anyMatch(count -> ((Bind) count).body() instanceof Apply body && body.is(Vocabulary.SAFELY_HEARD));
        List<Term> facts = of(relation, operators).stream()
                .filter(fact -> helps || !fact.label().startsWith(OF_COUNTS))
                .map(Labelled::formula)
                .toList();
        return facts.isEmpty() ? List.of() : List.of(new Labelled("what arrives", Terms.and(facts)));
    }

    /**
     * In a round whose condition rules out alteration, each received message equals the sent one. The same may be
     * assumed of unheard messages, since nobody reads them. Nothing, if the condition says something else.
     */
    static List<Labelled> unaltered(RoundRelation relation, Term condition) {
        Term p = relation.process();
        Term q = relation.sender();
        Term none = Terms.implies(Vocabulary.heard(p, q), Vocabulary.safelyHeard(p, q));
        boolean isSaid = condition instanceof Bind bind
                && bind.is(Binder.FOR_ALL)
                && bind.variables().stream().map(Var::sort).toList().equals(List.of(Sort.PID, Sort.PID))
                && Rewriting.instantiate(bind, List.of(p, q)) == none;
        return relation.arrival().filter(it -> isSaid).stream()
                .flatMap(it -> it.sent().stream())
                .map(sent -> new Labelled(
                        "what arrives was sent",
                        Terms.forAll(
                                sent.arguments(),
                                Terms.eq(Terms.apply(sent.function(), List.copyOf(sent.arguments())), sent.value()))))
                .toList();
    }

    private List<Labelled> all(List<Labelled> operators) {
        Var p = relation.process();
        Var q = relation.sender();
        List<Labelled> all = new ArrayList<>();
        Term definition = Terms.eq(Vocabulary.safelyHeard(p, q), arrival.safe());
        all.add(new Labelled("what arrives as it was sent", Terms.forAll(List.of(p, q), definition)));
        // what stands behind null and in an empty option means nothing, so it may as well be the same
        Term unaltered = Terms.and(Vocabulary.safelyHeard(p, q), relation.sends());
        for (Layout.Update sent : isWhole(arrival.layout()) ? List.<Layout.Update>of() : arrival.sent()) {
            Term said = Terms.apply(sent.function(), List.copyOf(sent.arguments()));
            Term same = Terms.implies(unaltered, Terms.eq(said, sent.value()));
            all.add(new Labelled("what arrives unaltered", Terms.forAll(sent.arguments(), same)));
        }
        Set<Term> counts = new LinkedHashSet<>();
        Rewriting.visit(relation.formula(), part -> count(part, counts));
        operators.forEach(axiom -> Rewriting.visit(axiom.formula(), part -> count(part, counts)));
        counts.forEach(count -> counted((Bind) count, all));
        return all;
    }

    /** Whether all functions of the layout always mean something. */
    private static boolean isWhole(Layout layout) {
        return layout instanceof Layout.Product product
                ? product.components().stream().allMatch(Arrivals::isWhole)
                : !(layout instanceof Layout.Maybe) && !(layout instanceof Layout.Choice);
    }

    private static void count(Term part, Set<Term> counts) {
        if (part instanceof Bind bind && bind.is(Binder.COUNT)) {
            counts.add(part);
        }
    }

    /**
     * A receiver counts messages that satisfy a condition. That count differs from the count of such sent messages by
     * at most the number of altered and unheard ones.
     */
    private void counted(Bind count, List<Labelled> out) {
        Var q = count.variable();
        List<Term> parts = new ArrayList<>(
                count.body() instanceof Apply body && body.is(Operator.AND) ? body.arguments() : List.of(count.body()));
        Term heard = parts.stream()
                .filter(part -> part instanceof Apply apply && apply.is(Vocabulary.HEARD) && apply.argument(1) == q)
                .findFirst()
                .orElse(null);
        if (heard == null) {
            return;
        }
        Term p = ((Apply) heard).argument(0);
        parts.remove(heard);
        Term sends = relation.sent(q, p);
        List<Term> needed = sends instanceof Apply apply && apply.is(Operator.AND) ? apply.arguments() : List.of(sends);
        boolean isOfMessages = sends == Literal.TRUE || parts.containsAll(needed);
        Term said = Terms.and(parts);
        Term sent = sent(said, p, q);
        if (!isOfMessages || sent == said) {
            return;
        }
        Term saying = Terms.count(q, sent);
        Term safe = Terms.count(q, Vocabulary.safelyHeard(p, q));
        Term fewer = Terms.le(Terms.add(count, safe), Terms.add(saying, Terms.count(q, heard)));
        Term more = Terms.le(Terms.add(saying, safe), Terms.add(count, Terms.n()));
        List<Var> free = List.copyOf(count.free());
        out.add(new Labelled(OF_COUNTS + " add few", Terms.forAll(free, fewer)));
        out.add(new Labelled(OF_COUNTS + " take few away", Terms.forAll(free, more)));
    }

    /** Restates a term about the message that p hears from q in terms of the message that q sent. */
    private Term sent(Term said, Term p, Var q) {
        return Rewriting.replace(
                said,
                (function, arguments) -> arrival.sent().stream()
                        .filter(update ->
                                update.function() == function && arguments.get(0) == p && arguments.get(1) == q)
                        .findFirst()
                        .map(update -> update.at(arguments))
                        .orElseGet(() -> Terms.apply(function, arguments)));
    }
}
