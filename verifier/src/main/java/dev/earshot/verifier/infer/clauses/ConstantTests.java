package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Recognises the tests that have one outcome in every state, such as {@code phase >= -1}, {@code size() >= 0}, or
 * {@code f < n} where the constraints say {@code n > 3f}. It tries them in the small groups that the constraints allow.
 */
final class ConstantTests {
    private static final int LARGEST_GROUP = 8;
    /** With more parameters than these, there are too many groups to try. */
    private static final int MOST_PARAMETERS = 3;

    private final StateAccessPaths parts;
    private final Set<Function> fixed = new HashSet<>(Set.of(Function.N, Function.POSITION));
    private final List<Structure> groups = new ArrayList<>();

    ConstantTests(RoundSystem system, StateAccessPaths parts) {
        this.parts = parts;
        List<Function> parameters = system.parameters().size() > MOST_PARAMETERS ? List.of() : system.parameters();
        fixed.addAll(parameters);
        Term constraints = Terms.and(new Premises(system)
                .constraints().stream()
                        .map(it -> it.formula())
                        .filter(it -> fixed.containsAll(Rewriting.functions(it)))
                        .toList());
        for (int n = 1; n <= LARGEST_GROUP; n++) {
            addGroups(Structure.of(n).build(), parameters, constraints);
        }
    }

    private void addGroups(Structure group, List<Function> open, Term constraints) {
        if (!open.isEmpty()) {
            for (int value = -1; value <= group.n() + 1; value++) {
                addGroups(
                        group.toBuilder().set(open.get(0), new Value.Int(value)).build(),
                        open.subList(1, open.size()),
                        constraints);
            }
        } else if (Evaluator.holds(constraints, group)) {
            groups.add(group);
        }
    }

    boolean isConstant(Term test) {
        // the phase stands for whichever number is never negative
        Set<Term> naturals = new HashSet<>();
        Term plain = Rewriting.rewrite(test, it -> {
            if (!isNatural(it)) {
                return it;
            }
            naturals.add(it);
            return Vocabulary.phase();
        });
        Set<Function> read = new HashSet<>(Rewriting.functions(plain));
        read.remove(Vocabulary.PHASE);
        List<Var> processes = List.copyOf(plain.free());
        if (groups.isEmpty()
                || !fixed.containsAll(read)
                || naturals.size() > 1
                || processes.stream().anyMatch(it -> it.sort() != Sort.PID)) {
            return false;
        }
        Set<Value> outcomes = new HashSet<>();
        int largest = naturals.isEmpty() ? 0 : PredicateMiner.LARGEST_CONSTANT + 1;
        for (Structure group : read.isEmpty() && processes.isEmpty() ? groups.subList(0, 1) : groups) {
            for (int i = 0; i <= largest && outcomes.size() < 2; i++) {
                Structure state = group.toBuilder()
                        .set(Vocabulary.PHASE, new Value.Int(i))
                        .build();
                collect(plain, state, processes, new HashMap<>(), outcomes);
            }
        }
        return outcomes.size() == 1;
    }

    private boolean isNatural(Term term) {
        return term.equals(Vocabulary.phase())
                || (term instanceof Bind count && count.is(Binder.COUNT))
                || parts.lengthOf(term).isPresent();
    }

    private static void collect(Term test, Structure group, List<Var> open, Map<Var, Value> at, Set<Value> outcomes) {
        if (open.isEmpty()) {
            outcomes.add(Evaluator.evaluate(test, group, at));
            return;
        }
        for (Value process : group.domain(Sort.PID)) {
            at.put(open.get(0), process);
            collect(test, group, open.subList(1, open.size()), at, outcomes);
        }
    }
}
