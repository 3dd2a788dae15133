package dev.earshot.verifier.variation;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Proves, for every n, facts about how a protocol decides that let a replicated log skip writes. The proofs use none
 * of the protocol's invariants. ADR 0025 argues what follows from them.
 */
@NullMarked
public final class DecisionFacts {
    private final RoundSystem system;
    private final Function decided;

    /** Whether the field is set, which it always is, whether it has a value, and the value. */
    private final List<Function> decision;

    private final Prover prover = new Prover(Settings.USUAL);

    private DecisionFacts(RoundSystem system, List<Function> decision) {
        this.system = system;
        this.decision = decision;
        this.decided = decision.get(1);
    }

    /** For a protocol that can be read, and whose output is what it has passed to {@code decide}. */
    public static Optional<DecisionFacts> of(Protocol<?> protocol) {
        long namesakes = protocol.fields().fields().stream()
                .filter(field -> field.getName().equals("decision"))
                .count();
        if (!DecidingProcess.class.isAssignableFrom(protocol.type()) || namesakes != 1 || protocol.isAltered()) {
            return Optional.empty();
        }
        // the simplified form rests on invariants
        return Reader.create()
                .read(protocol.fixed())
                .read()
                .flatMap(system -> system.variables().stream()
                        .filter(variable -> variable.name().equals("decision"))
                        .map(variable -> variable.functions())
                        .filter(parts -> parts.size() == 3 && isFlag(parts.get(1)))
                        .findFirst()
                        .map(parts -> new DecisionFacts(system, parts)));
    }

    private static boolean isFlag(Function function) {
        return function.result().equals(Sort.BOOL) && function.parameters().size() == 1;
    }

    /**
     * Whether nobody decides until some process has received messages from a majority in one round. It finds the
     * largest set of flags that begin false and stay so until then.
     *
     * @param uncounted a place in the phase at which a majority must not matter, or -1
     */
    public boolean needsMajority(int uncounted) {
        Set<Function> low = new LinkedHashSet<>();
        for (Layout.Update update : system.initial().updates()) {
            if (isFlag(update.function()) && update.value().equals(Literal.FALSE)) {
                low.add(update.function());
            }
        }
        for (int size = 0; size != low.size() && low.contains(decided); ) {
            size = low.size();
            system.rounds().forEach(round -> dropRaised(low, round, round.index() != uncounted));
        }
        return low.contains(decided);
    }

    private void dropRaised(Set<Function> low, RoundRelation round, boolean isOfMinorities) {
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        Term few = Terms.forAll(p, Terms.le(Terms.mul(2, Terms.count(q, round.received(p, q))), Terms.n()));
        for (Layout.Update update : round.updates()) {
            Term premise = lowered(isOfMinorities ? few : Literal.TRUE, low);
            if (low.contains(update.function())
                    && !proves(premise, Terms.forAll(update.arguments(), Terms.not(lowered(update.value(), low))))) {
                low.remove(update.function());
            }
        }
    }

    private static Term lowered(Term term, Set<Function> flags) {
        return Rewriting.replace(
                term, (function, at) -> flags.contains(function) ? Literal.FALSE : Terms.apply(function, at));
    }

    /**
     * How many rounds at the end of a phase, at most two, may be executed again with other mailboxes. Nothing reads the
     * decision, and only those rounds write it. Whatever is heard in them, they leave the rest of the state as if all
     * were heard, and they decide nothing that would not be decided then.
     */
    public int repeatableRounds() {
        int rounds = system.rounds().size();
        if (system.rounds().stream().anyMatch(this::readsDecision)) {
            return 0;
        }
        for (int count = Math.min(2, rounds); count > 0; count--) {
            if (system.rounds().subList(0, rounds - count).stream().noneMatch(this::decides)
                    && areRepeatable(system.rounds().subList(rounds - count, rounds))) {
                return count;
            }
        }
        return 0;
    }

    private boolean decides(RoundRelation round) {
        return round.updates().stream()
                .anyMatch(it -> decision.contains(it.function())
                        && !it.value().equals(Terms.apply(it.function(), List.copyOf(it.arguments()))));
    }

    /** Whether the decision matters to anything but its own next value. */
    private boolean readsDecision(RoundRelation round) {
        List<Term> terms = new ArrayList<>(List.of(round.sends()));
        var unused = round.message().map(part -> {
            terms.add(part);
            return part;
        });
        round.updates().stream().filter(it -> !decision.contains(it.function())).forEach(it -> terms.add(it.value()));
        round.operators().forEach(it -> terms.addAll(List.of(it.member(), it.key(), it.rank())));
        round.defined().stream()
                .filter(it -> !round.isOfOutput(it))
                .map(Definedness::closed)
                .forEach(terms::add);
        return terms.stream().anyMatch(term -> decision.stream().anyMatch(Rewriting.functions(term)::contains));
    }

    private boolean areRepeatable(List<RoundRelation> last) {
        Map<Function, Layout.Update> any = Map.of();
        Map<Function, Layout.Update> full = Map.of();
        Var p = Var.fresh("p", Sort.PID);
        List<Map<Function, Layout.Update>> passed = new ArrayList<>();
        for (RoundRelation round : last) {
            if (!round.coins().isEmpty() || !round.operators().isEmpty()) {
                return false;
            }
            any = after(any, round, Optional.of(Vocabulary.HEARD.as("ho " + round.index(), Role.ENVIRONMENT)));
            full = after(full, round, Optional.empty());
            passed.add(any);
        }
        List<Term> goals = new ArrayList<>();
        for (Function function : system.functions()) {
            List<Var> at = function.parameters().stream()
                    .map(sort -> Var.fresh("x", sort))
                    .toList();
            if (!decision.contains(function)) {
                goals.add(Terms.forAll(at, Terms.eq(value(any, function, at), value(full, function, at))));
            }
        }
        // one who has forgotten a decision decides only what one who remembers it would
        for (Map<Function, Layout.Update> state : passed) {
            List<Term> same = new ArrayList<>();
            for (Function part : decision.subList(1, 3)) {
                same.add(Terms.eq(
                        lowered(value(state, part, List.of(p)), Set.of(decided)), value(full, part, List.of(p))));
            }
            goals.add(Terms.forAll(
                    p, Terms.implies(lowered(value(state, decided, List.of(p)), Set.of(decided)), Terms.and(same))));
        }
        return goals.stream().allMatch(goal -> proves(Literal.TRUE, goal));
    }

    /** The state after the round, over the state before all rounds so far; without heard-of sets all hear all. */
    private static Map<Function, Layout.Update> after(
            Map<Function, Layout.Update> before, RoundRelation round, Optional<Function> heard) {
        Map<Function, Layout.Update> next = new HashMap<>(before);
        for (Layout.Update update : round.updates()) {
            Term value = Rewriting.replace(
                    update.value(),
                    (function, at) -> function.equals(Vocabulary.HEARD)
                            ? heard.map(it -> Terms.apply(it, at)).orElse(Literal.TRUE)
                            : value(before, function, at));
            next.put(update.function(), new Layout.Update(update.function(), update.arguments(), value));
        }
        return next;
    }

    private static Term value(Map<Function, Layout.Update> state, Function function, List<? extends Term> at) {
        Layout.Update update = state.get(function);
        if (update == null) {
            return Terms.apply(function, List.<Term>copyOf(at));
        }
        Map<Var, Term> arguments = new HashMap<>();
        for (int i = 0; i < at.size(); i++) {
            arguments.put(update.arguments().get(i), at.get(i));
        }
        return Rewriting.substitute(update.value(), arguments);
    }

    private boolean proves(Term premise, Term goal) {
        if (goal.equals(Literal.TRUE)) {
            return true;
        }
        List<Labelled> premises = new ArrayList<>(List.of(new Labelled("mailboxes", premise)));
        system.constraints()
                .forEach(it -> it.at(0).ifPresent(at -> premises.add(new Labelled(it.name(), at.formula()))));
        return prover.prove(new Sequent("fast path", premises, new Labelled("its condition", goal)))
                instanceof Outcome.Proved;
    }
}
