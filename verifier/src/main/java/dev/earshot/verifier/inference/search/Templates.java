package dev.earshot.verifier.inference.search;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.TransitionSystem;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The shapes that invariants of round-based algorithms have. Each says: where a condition holds of a process p,
 * something holds of p itself, of its coordinator, of all, of a quorum, or of the initial state.
 */
final class Templates {
    /** More candidates than these do not fit in memory; the long ones are left out. */
    private static final int MOST = 150_000;

    /** @param guard where what it reads of p has a value */
    private record Conclusion(String template, Formula guard, Formula formula) {}

    private final Protocol<?> protocol;
    private final TransitionSystem system;
    private final Landmarks landmarks;
    private final Set<Function> carried;
    private final boolean hasCrashes;
    private final Subject p = Subject.variable("p", Tense.NOW);
    private final Subject q = Subject.variable("q", Tense.NOW);
    private final Subject r = Subject.variable("r", Tense.NOW);
    private final List<Conclusion> conclusions = new ArrayList<>();

    private Templates(Protocol<?> protocol, TransitionSystem system) {
        this.protocol = protocol;
        this.system = system;
        this.landmarks = new Landmarks(protocol, system);
        this.carried = Carried.of(system);
        this.hasCrashes = system.speaksOf(Vocabulary.ALIVE);
    }

    /** All candidates, the shortest first. */
    static List<Candidate> of(Protocol<?> protocol, TransitionSystem system) {
        return new Templates(protocol, system).candidates();
    }

    private List<Candidate> candidates() {
        List<Formula> conditions = new ArrayList<>(literals(p));
        conditions.addAll(signed(global()));
        conditions.forEach(literal -> conclude("state", Formula.Junction.TRUE, literal));
        conditions.add(0, Formula.Junction.TRUE);
        ofFlags();
        for (Quantity held : quantities(p)) {
            ofValue(held);
            provenance(held);
            locks(held);
        }
        conclusions.sort(Comparator.comparingInt(it -> it.formula().size()));
        Map<Term, Candidate> all = new LinkedHashMap<>();
        for (Conclusion each : conclusions.subList(0, Math.min(conclusions.size(), MOST / conditions.size()))) {
            for (Formula condition : conditions) {
                Formula formula = p.forAll(Formula.and(condition, each.guard()).implies(each.formula()));
                all.putIfAbsent(
                        formula.term(),
                        new Candidate(each.template(), formula, system.rounds().size()));
            }
        }
        return all.values().stream()
                .filter(candidate -> !(candidate.term() instanceof Literal))
                .sorted(Comparator.comparingInt(candidate -> candidate.formula.size()))
                .toList();
    }

    private void conclude(String template, Formula guard, Formula formula) {
        conclusions.add(new Conclusion(template, guard, formula));
    }

    /** Conditions on the whole group: how far the run is, and how many have crashed. */
    private List<Formula> global() {
        List<Formula> atoms = new ArrayList<>(landmarks.epochs);
        if (hasCrashes) {
            Quantity crashed = q.count(alive(q).not());
            for (Quantity bound : landmarks.bounds) {
                atoms.addAll(List.of(crashed.atMost(bound), crashed.below(bound)));
            }
        }
        return atoms;
    }

    private void ofFlags() {
        for (Subject coordinator : coordinators()) {
            literals(coordinator).forEach(literal -> conclude("coordinator", Formula.Junction.TRUE, literal));
        }
        for (Formula literal : literals(q)) {
            conclude("all", Formula.Junction.TRUE, q.forAll(literal));
            conclude("uniqueness", Formula.Junction.TRUE, q.forAll(literal.implies(id(q).equalTo(id(p)))));
            landmarks.quorums(q, literal).forEach(quorum -> conclude("quorum", Formula.Junction.TRUE, quorum));
        }
        Subject first = Subject.variable("q", Tense.INITIAL);
        for (Formula literal : signed(new StateParts(protocol, system, carried, first).flags)) {
            conclude("provenance", Formula.Junction.TRUE, first.forAll(literal));
            conclude("provenance", Formula.Junction.TRUE, first.exists(literal));
        }
    }

    /** Who else holds what p holds. */
    private void ofValue(Quantity held) {
        sharing(p, held).forEach(it -> conclude("state", held.guard(), it));
        for (Subject coordinator : coordinators()) {
            sharing(coordinator, held).forEach(it -> conclude("coordinator", held.guard(), it));
        }
        for (Formula shares : sharing(q, held)) {
            landmarks.quorums(q, shares).forEach(quorum -> conclude("quorum", held.guard(), quorum));
        }
        List<Formula> among = new ArrayList<>(List.of(Formula.Junction.TRUE));
        among.addAll(literals(q));
        for (int i = 0; i < stamps(p).size(); i++) {
            among.add(stamps(q).get(i).equalTo(stamps(p).get(i)));
        }
        for (Quantity other : like(q, held)) {
            for (Formula condition : held.isNumber() && !isInput(held) ? List.of(Formula.Junction.TRUE) : among) {
                for (Formula relation : relations(other, held)) {
                    conclude(
                            "agreement",
                            held.guard(),
                            q.forAll(Formula.and(condition, other.guard()).implies(relation)));
                }
            }
        }
    }

    /** Where it comes from. */
    private void provenance(Quantity held) {
        Subject first = Subject.variable("q", Tense.INITIAL);
        sharing(p.initially(), held).forEach(it -> conclude("provenance", held.guard(), it));
        for (Quantity other : like(first, held)) {
            for (Formula relation : signed(List.of(other.equalTo(held)))) {
                conclude("provenance", held.guard(), first.exists(Formula.and(other.guard(), relation)));
            }
        }
    }

    /**
     * There is a quorum such that every process with a timestamp at least as recent as some member's holds the value.
     */
    private void locks(Quantity held) {
        for (int i = 0; i < stamps(q).size(); i++) {
            Formula older = stamps(r).get(i).below(stamps(q).get(i));
            for (Quantity other : like(r, held)) {
                Formula locked = r.forAll(Formula.or(older, Formula.and(other.guard(), other.equalTo(held))));
                landmarks.quorums(q, locked).forEach(quorum -> conclude("lock", held.guard(), quorum));
            }
        }
    }

    private boolean isInput(Quantity quantity) {
        return system.initial().input().stream()
                .flatMap(input -> input.functions().stream())
                .anyMatch(function -> function.result().equals(quantity.term().sort()));
    }

    private List<Formula> sharing(Subject who, Quantity held) {
        return like(who, held).stream()
                .flatMap(other -> relations(other, held).stream().map(relation -> Formula.and(other.guard(), relation)))
                .toList();
    }

    private static List<Formula> relations(Quantity one, Quantity other) {
        return one.isOrdered()
                ? List.of(one.equalTo(other), one.atMost(other), other.atMost(one))
                : List.of(one.equalTo(other));
    }

    private List<Quantity> like(Subject who, Quantity held) {
        return quantities(who).stream().filter(held::isLike).toList();
    }

    private List<Quantity> stamps(Subject who) {
        return quantities(who).stream()
                .filter(each -> each.isNumber() && each.guard().equals(Formula.Junction.TRUE))
                .toList();
    }

    /** Booleans count only where they are what is agreed on, and the identity only where fields name processes. */
    private List<Quantity> quantities(Subject who) {
        List<Quantity> all = new ArrayList<>(new StateParts(protocol, system, carried, who).quantities);
        all.removeIf(each -> each.term().sort() == Sort.BOOL && !isInput(each));
        if (all.stream().anyMatch(each -> each.term().sort() == Sort.PID)) {
            all.add(id(who));
        }
        return all;
    }

    /** What can be true or false of one process. */
    private List<Formula> literals(Subject who) {
        List<Formula> atoms = new ArrayList<>(new StateParts(protocol, system, carried, who).flags);
        for (Quantity number :
                quantities(who).stream().filter(Quantity::isNumber).toList()) {
            for (Quantity bound : landmarks.bounds) {
                for (Formula order : signed(List.of(number.atMost(bound), number.below(bound)))) {
                    atoms.add(Formula.and(number.guard(), order));
                }
            }
        }
        landmarks.coordinators.forEach(coordinator -> atoms.add(id(who).equalTo(coordinator)));
        if (hasCrashes) {
            atoms.add(alive(who));
        }
        return signed(atoms);
    }

    private List<Subject> coordinators() {
        return landmarks.coordinators.stream()
                .map(each -> new Subject(each.term(), Tense.NOW, "g.at(" + each.java() + ")"))
                .toList();
    }

    private static Quantity id(Subject who) {
        return new Quantity(who.pid(), who.java() + ".id()", Quantity.Style.OPERATORS, Formula.Junction.TRUE);
    }

    private static Formula alive(Subject who) {
        return Formula.flag(Terms.apply(Vocabulary.ALIVE, who.pid()), "g.alive(" + who.java() + ")");
    }

    /** The atoms and their negations, each once. */
    private static List<Formula> signed(List<Formula> atoms) {
        Map<Term, Formula> all = new LinkedHashMap<>();
        for (Formula atom : atoms) {
            all.putIfAbsent(atom.term(), atom);
            all.putIfAbsent(atom.not().term(), atom.not());
        }
        return List.copyOf(all.values());
    }
}
