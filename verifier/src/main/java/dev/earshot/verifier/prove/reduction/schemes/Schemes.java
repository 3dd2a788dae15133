package dev.earshot.verifier.prove.reduction.schemes;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.kernel.DerivedFact;
import dev.earshot.verifier.prove.reduction.kernel.RingPositionLemma;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that a refutation by instances may assume. Each scheme is a premise, or is true in every structure once the names
 * and witnesses have their meaning. The search only chooses among their instances.
 */
public final class Schemes {
    /**
     * The processes that a count counts, or all the others.
     *
     * @param weight for how many sets it stands in an overlap
     */
    public record Side(NamedBinder count, boolean isInside, int weight) {
        public Side(NamedBinder count, boolean isInside) {
            this(count, isInside, 1);
        }
    }

    /** A formula that counts so many times if it holds. */
    private record Vote(Term formula, int weight) {}

    private record Key(String kind, List<?> of) {}

    private final BinderNames names;
    private final Map<Key, Scheme> made = new HashMap<>();
    private final Map<Symbol, List<Side>> overlaps = new HashMap<>();
    private final Map<Symbol, Integer> places = new HashMap<>();
    private final Map<Symbol, NamedBinder> witnessed = new HashMap<>();
    private final Map<Symbol, Scheme> extremes = new HashMap<>();

    public Schemes(BinderNames names) {
        this.names = names;
    }

    /** A premise, with names for its binders. */
    public Scheme premise(Labelled premise) {
        Term formula = premise.formula();
        return closed(
                premise.label(),
                names.named(formula),
                it -> it.withNames(it.kernel().premise(formula), formula));
    }

    /** There is a process. */
    public Scheme somebody() {
        return closed("n", le(integer(1), n()), it -> {
            Term anybody = it.exception(List.of());
            return List.of(it.kernel().count(it.exception(List.of()), n(), -1, List.of(anybody)));
        });
    }

    /** An existential formula holds if its body does. The variables are its parameters, and then its own. */
    public Scheme example(NamedBinder some) {
        return once("example", List.of(some.name()), () -> {
            Term matrix = or(some.head(), not(some.body()));
            return new Scheme("instance", some.scope(), matrix, some.head(), it -> {
                List<DerivedFact> facts = new ArrayList<>(it.meaning(some, some.scope()));
                facts.add(it.kernel().instance(some.binder(), some.variables()));
                return facts;
            });
        });
    }

    /** An existential formula that holds has witnesses. The variables are its parameters. */
    public Scheme witness(NamedBinder some) {
        return once("witness", List.of(some.name()), () -> {
            List<Term> witnesses = new ArrayList<>();
            for (Var variable : some.variables()) {
                Function witness = names.fresh("witness", some.parameters(), variable.sort(), Role.SKOLEM);
                witnessed.put(witness, some);
                places.put(witness, witnesses.size());
                witnesses.add(apply(witness, List.<Term>copyOf(some.parameters())));
            }
            List<Term> scope = joined(some.parameters(), witnesses);
            List<WitnessOrder.Key> order = WitnessOrder.of(some, names);
            Term best = witnesses.get(0);
            if (!order.isEmpty()) {
                extremes.put(some.name(), extreme(some, best, order));
            }
            return new Scheme("witness", some.parameters(), implies(some.head(), at(some, scope)), some.head(), it -> {
                List<DerivedFact> facts = new ArrayList<>(it.meaning(some, scope));
                if (order.isEmpty()) {
                    facts.add(it.kernel().choose(some.binder(), witnesses));
                } else {
                    Term any = it.exception(some.parameters());
                    facts.add(it.kernel().choose(some.binder(), List.of(any)));
                    facts.addAll(it.meaning(some, joined(some.parameters(), List.of(any))));
                    facts.addAll(it.extreme(some, best, order, any));
                }
                return facts;
            });
        });
    }

    /**
     * No process that satisfies an existential formula beats its {@link #witness} in the {@link WitnessOrder}. The variables are
     * the formula's parameters, and then the process. It is null if the formula has no order, or no witness yet.
     */
    public @Nullable Scheme extreme(NamedBinder some) {
        return extremes.get(some.name());
    }

    private static Scheme extreme(NamedBinder some, Term best, List<WitnessOrder.Key> order) {
        Var rival = some.variables().get(0);
        List<Term> bounds = new ArrayList<>();
        Term isTied = Literal.TRUE;
        for (WitnessOrder.Key key : order) {
            Term ofBest = Rewriting.substitute(key.value(), rival, best);
            bounds.add(implies(isTied, key.isLeast() ? le(ofBest, key.value()) : le(key.value(), ofBest)));
            isTied = and(isTied, eq(key.value(), ofBest));
        }
        return new Scheme(
                "extreme member",
                some.scope(),
                implies(some.body(), and(bounds)),
                best,
                it -> it.extreme(some, best, order, rival));
    }

    /**
     * A counted set that has a member has a last one, in the order by which another count ranks processes. The variables are
     * the set's parameters, and then the member. It is null if the other count has no {@linkplain WitnessOrder#ranking order}.
     */
    public @Nullable Scheme last(NamedBinder set, NamedBinder ranking) {
        List<WitnessOrder.Key> order =
                WitnessOrder.ranking(ranking, names, set.variables().get(0));
        if (order.isEmpty()) {
            return null;
        }
        return once("last", List.of(set.name(), order), () -> {
            Function function = names.fresh("last", set.parameters(), Sort.PID, Role.SKOLEM);
            Term last = apply(function, List.<Term>copyOf(set.parameters()));
            Term isMember = at(set, joined(set.parameters(), List.of(last)));
            Scheme bound = extreme(set, last, order);
            Term matrix = and(implies(set.body(), isMember), bound.clause().matrix());
            return new Scheme("last member", set.scope(), matrix, last, bound.rules());
        });
    }

    /** A count is from 0 to n. The variables are its parameters. */
    public Scheme bounds(NamedBinder count) {
        return once("bounds", List.of(count.name()), () -> {
            Term matrix = and(le(integer(0), count.head()), le(count.head(), n()));
            return new Scheme("bounds of a count", count.parameters(), matrix, count.head(), it -> {
                List<DerivedFact> facts = new ArrayList<>(it.meaning(count, count.scope()));
                for (Term sum : List.of(count.binder(), sub(n(), count.binder()))) {
                    facts.add(it.kernel().count(it.exception(count.parameters()), sum, 0, List.of()));
                }
                return facts;
            });
        });
    }

    /** A side with n members has every process. The variables are the count's parameters, and then the process. */
    public Scheme everybody(Side side) {
        NamedBinder count = side.count();
        return once("everybody", List.of(count.name(), side.isInside()), () -> {
            Term matrix = or(lt(size(side, count.head()), n()), member(side, count.scope()));
            return new Scheme("a full set", count.scope(), matrix, count.head(), it -> {
                List<DerivedFact> facts = new ArrayList<>(it.meaning(count, count.scope()));
                Term others = sub(n(), size(side, count.binder()));
                Term exception = it.exception(count.scope());
                facts.add(it.kernel().count(exception, others, -1, List.<Term>copyOf(count.variables())));
                facts.addAll(it.meaning(count, joined(count.parameters(), List.of(exception))));
                return facts;
            });
        });
    }

    /**
     * The pigeonhole principle: if some sets have more than {@code (depth - 1) * n} members in all, a process is in
     * {@code depth} of them. So two majorities meet, and a set that is larger than another has a member outside it.
     * The variables are the parameters of each count, and then the points.
     *
     * @param points how many sets of one process there are besides the sides
     */
    public Scheme overlap(List<Side> sides, int points, int depth) {
        return overlap(sides, Collections.nCopies(points, 1), depth);
    }

    /**
     * An {@link #overlap} whose points have weights. A point with a positive weight is a set of one process. A point with a
     * negative weight stands for all the other processes, which are n - 1.
     */
    public Scheme overlap(List<Side> sides, List<Integer> points, int depth) {
        return made.computeIfAbsent(key(sides, points, depth), any -> newOverlap(sides, points, depth));
    }

    /** That {@link #overlap}; null if it was never asked for. */
    public @Nullable Scheme overlapIfMade(List<Side> sides, int points, int depth) {
        return made.get(key(sides, Collections.nCopies(points, 1), depth));
    }

    private static Key key(List<Side> sides, List<Integer> points, int depth) {
        List<Object> of = new ArrayList<>(List.of(points, depth));
        sides.forEach(side -> of.addAll(List.of(side.count().name(), side.isInside(), side.weight())));
        return new Key("overlap", of);
    }

    private Scheme newOverlap(List<Side> sides, List<Integer> points, int depth) {
        List<List<Var>> parameters = renewedParameters(sides);
        List<Var> singles = Stream.generate(() -> Var.fresh("p", Sort.PID))
                .limit(points.size())
                .toList();
        List<Var> variables = Stream.concat(parameters.stream().flatMap(List::stream), singles.stream())
                .toList();
        Function function = names.fresh("common", variables, Sort.PID, Role.SKOLEM);
        overlaps.put(function, sides);
        Term common = apply(function, List.<Term>copyOf(variables));
        Term total = integer(points.stream().mapToInt(weight -> weight).sum());
        List<Vote> memberships = new ArrayList<>();
        for (int i = 0; i < sides.size(); i++) {
            Side side = sides.get(i);
            Term count = apply(side.count().name(), List.<Term>copyOf(parameters.get(i)));
            total = add(total, mul(side.weight(), size(side, count)));
            memberships.add(new Vote(member(side, joined(parameters.get(i), List.of(common))), side.weight()));
        }
        // the total lacks the n of each n - 1, so the bound does too
        int reducedDepth = depth;
        for (int i = 0; i < singles.size(); i++) {
            int weight = points.get(i);
            Term isPoint = eq(common, singles.get(i));
            memberships.add(new Vote(weight > 0 ? isPoint : not(isPoint), Math.abs(weight)));
            reducedDepth += Math.min(weight, 0);
        }
        Term matrix = or(le(total, mul(reducedDepth - 1, n())), atLeast(depth, memberships));
        List<Long> weights = points.stream().map(weight -> (long) -weight).toList();
        return new Scheme(
                "large sets meet",
                variables,
                matrix,
                common,
                counting(sides, parameters, common, reducedDepth, weights, singles));
    }

    /**
     * A side with more members than there are points has one that is none of them. The variables are the count's parameters,
     * and then the points.
     */
    public Scheme another(Side side, int points) {
        return once("another", List.of(side.count().name(), side.isInside(), points), () -> newAnother(side, points));
    }

    private Scheme newAnother(Side side, int points) {
        List<Side> sides = List.of(side);
        List<List<Var>> parameters = renewedParameters(sides);
        List<Var> own = parameters.get(0);
        List<Var> known =
                Stream.generate(() -> Var.fresh("p", Sort.PID)).limit(points).toList();
        List<Var> variables = Stream.concat(own.stream(), known.stream()).toList();
        Function function = names.fresh("another", variables, Sort.PID, Role.SKOLEM);
        overlaps.put(function, sides);
        Term another = apply(function, List.<Term>copyOf(variables));
        Term size = size(side, apply(side.count().name(), List.<Term>copyOf(own)));
        List<Term> conditions = new ArrayList<>(List.of(member(side, joined(own, List.of(another)))));
        known.forEach(point -> conditions.add(not(eq(another, point))));
        return new Scheme(
                "another member",
                variables,
                or(le(size, integer(points)), and(conditions)),
                another,
                counting(sides, parameters, another, 1, Collections.nCopies(points, 1L), known));
    }

    private static List<List<Var>> renewedParameters(List<Side> sides) {
        return sides.stream()
                .map(side ->
                        side.count().parameters().stream().map(Var::renewed).toList())
                .toList();
    }

    /** Derives by the rule Count that the head is in so many of the sides. The weight of a point is negative if it counts as a set, and positive if it is avoided. */
    private static Scheme.Rules counting(
            List<Side> sides, List<List<Var>> parameters, Term head, int depth, List<Long> weights, List<Var> points) {
        return it -> {
            List<DerivedFact> facts = new ArrayList<>();
            Term room = mul(depth - 1, n());
            for (int i = 0; i < sides.size(); i++) {
                NamedBinder count = sides.get(i).count();
                Map<Var, Term> renamed = Instance.substitution(count.parameters(), parameters.get(i));
                Term size = size(sides.get(i), Rewriting.substitute(count.binder(), renamed));
                room = sub(room, mul(sides.get(i).weight(), size));
                facts.addAll(it.meaning(count, joined(parameters.get(i), List.of(head))));
            }
            facts.add(it.kernel().count(head, room, weights, List.<Term>copyOf(points)));
            return facts;
        };
    }

    /** The position of a process is below n, and tells it from the others. The variable is the process. */
    public Scheme position() {
        return once("position", List.of(), () -> {
            Var p = Var.fresh("p", Sort.PID);
            return ofRing(List.of(p), RingPositionLemma.position(p), apply(Function.POSITION, p));
        });
    }

    /** Whose turn it is at a small number. The variable is that number. */
    public Scheme laps() {
        return once("laps", List.of(), () -> {
            Var i = Var.fresh("i", Sort.INT);
            return ofRing(List.of(i), RingPositionLemma.laps(i), apply(Function.IN_TURN, i));
        });
    }

    /** How far apart the turns of two numbers are, if the second is larger by at most n. The variables are those numbers. */
    public Scheme distance() {
        return once("distance", List.of(), () -> {
            Var from = Var.fresh("i", Sort.INT);
            Var to = Var.fresh("k", Sort.INT);
            return ofRing(
                    List.of(from, to),
                    RingPositionLemma.distance(from, to),
                    eq(apply(Function.IN_TURN, from), apply(Function.IN_TURN, to)));
        });
    }

    /** How many processes have a position below k, which has no variables. */
    public Scheme prefix(Term k) {
        return ofRing(List.of(), RingPositionLemma.prefix(k), k);
    }

    /** The formula whose witness the symbol is; null if it is none. */
    public @Nullable NamedBinder witnessedBy(Symbol symbol) {
        return witnessed.get(symbol);
    }

    /** For which variable of its formula the witness stands. */
    public int variableOf(Symbol witness) {
        return places.getOrDefault(witness, 0);
    }

    /** The sets that meet in what the symbol gives; none if it is not of an {@link #overlap}. */
    public List<Side> sidesMeetingIn(Symbol symbol) {
        return overlaps.getOrDefault(symbol, List.of());
    }

    private Scheme ofRing(List<Var> variables, RingPositionLemma lemma, Term subject) {
        return new Scheme(
                "positions",
                variables,
                names.named(lemma.formula()),
                subject,
                it -> it.withNames(it.kernel().lemma(lemma), lemma.formula()));
    }

    private static Scheme closed(String origin, Term formula, Scheme.Rules rules) {
        return new Scheme(origin, List.of(), formula, formula, rules);
    }

    private Scheme once(String kind, List<?> of, Supplier<Scheme> make) {
        return made.computeIfAbsent(new Key(kind, of), any -> make.get());
    }

    private static Term size(Side side, Term count) {
        return side.isInside() ? count : sub(n(), count);
    }

    private static Term member(Side side, List<? extends Term> scope) {
        Term condition = at(side.count(), scope);
        return side.isInside() ? condition : not(condition);
    }

    public static Term at(NamedBinder named, List<? extends Term> scope) {
        return Rewriting.substitute(named.body(), Instance.substitution(named.scope(), scope));
    }

    private static Term atLeast(int least, List<Vote> votes) {
        if (least <= 0 || least > votes.stream().mapToInt(Vote::weight).sum()) {
            return Literal.of(least <= 0);
        }
        Vote first = votes.get(0);
        List<Vote> rest = votes.subList(1, votes.size());
        return or(and(first.formula(), atLeast(least - first.weight(), rest)), atLeast(least, rest));
    }

    public static List<Term> joined(List<? extends Term> first, List<? extends Term> second) {
        List<Term> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
