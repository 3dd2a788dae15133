package dev.earshot.verifier.prove.obligation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.reduction.MailboxAxioms;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is used of counts of messages that may be altered is true of whatever arrives. */
class ArrivalsTest {
    private static final int STRUCTURES = 150;
    private static final int VALUES = 3;

    private final Random random = new Random(7);

    private static List<RoundRelation> rounds() {
        List<RoundRelation> rounds = new ArrayList<>();
        for (Protocol<?> protocol : List.<Protocol<?>>of(
                Protocol.of(
                        () -> new ToyOneThirdRule<Integer>(), spec -> spec.assume(ValueFaults.atMostAltered(p -> 1))),
                Protocol.of(ToyBenOr::new, spec -> spec.assume(ValueFaults.atMostAltered(p -> 1))))) {
            rounds.addAll(Reader.create().read(protocol).orElseThrow().rounds());
        }
        return rounds;
    }

    private static List<Labelled> known(RoundRelation round) {
        return Arrivals.of(
                round,
                round.operators().stream()
                        .flatMap(operator -> MailboxAxioms.of(operator).stream())
                        .toList());
    }

    private static boolean isOfCounts(Labelled fact) {
        return fact.label().startsWith("altered messages");
    }

    @Tag("medium")
    @Test
    void altered_messages_mislead_who_counts_by_their_number_at_most() {
        for (RoundRelation round : rounds()) {
            List<Labelled> facts = known(round);
            assertThat(facts).anyMatch(ArrivalsTest::isOfCounts);
            for (int i = 0; i < STRUCTURES; i++) {
                Structure structure = structure(round, facts);
                if (facts.stream()
                        .filter(it -> !isOfCounts(it))
                        .allMatch(it -> Evaluator.holds(it.formula(), structure))) {
                    assertThat(facts)
                            .allSatisfy(it -> assertThat(Evaluator.holds(it.formula(), structure))
                                    .as(it + " in\n" + structure)
                                    .isTrue());
                }
            }
        }
    }

    @Test
    void that_nothing_is_altered_would_be_false_of_them() {
        for (RoundRelation round : rounds()) {
            for (String label : List.of("altered messages add few", "altered messages take few away")) {
                Term believed = Terms.and(known(round).stream()
                        .filter(it -> it.label().equals(label))
                        .map(it -> Rewriting.replace(
                                it.formula(),
                                (function, arguments) -> Terms.apply(
                                        function == Vocabulary.SAFELY_HEARD ? Vocabulary.HEARD : function, arguments)))
                        .toList());
                boolean isRefuted = false;
                for (int i = 0; i < STRUCTURES && !isRefuted; i++) {
                    isRefuted = !Evaluator.holds(believed, structure(round, known(round)));
                }
                assertThat(isRefuted).as(label).isTrue();
            }
        }
    }

    /** Random states and heard-of sets; about half of what is heard says what was sent. */
    private Structure structure(RoundRelation round, List<Labelled> facts) {
        int n = 1 + random.nextInt(4);
        Structure.Builder builder = Structure.of(n).integers(0, n);
        Set<Function> functions = new LinkedHashSet<>(List.of(Vocabulary.HEARD));
        facts.forEach(it -> functions.addAll(Rewriting.functions(it.formula())));
        round.arrival().orElseThrow().sent().forEach(it -> functions.addAll(Rewriting.functions(it.value())));
        functions.remove(Function.N);
        functions.stream().map(Function::result).forEach(sort -> {
            if (sort instanceof Sort.Values values) {
                builder.values(values, VALUES);
            }
        });
        Structure domains = builder.build();
        for (Function function : functions) {
            for (List<Value> arguments : tuples(function.parameters(), domains)) {
                List<Value> domain = domains.domain(function.result());
                builder.set(function, arguments, domain.get(random.nextInt(domain.size())));
            }
        }
        Structure states = builder.build();
        for (List<Value> pair : tuples(List.of(Sort.PID, Sort.PID), domains)) {
            Map<Var, Value> variables = Map.of(round.process(), pair.get(0), round.sender(), pair.get(1));
            boolean isAltered = random.nextBoolean();
            for (Layout.Update sent : round.arrival().orElseThrow().sent()) {
                if (!isAltered) {
                    builder.set(sent.function(), pair, Evaluator.evaluate(sent.value(), states, variables));
                }
            }
            Value safe = Evaluator.evaluate(round.arrival().orElseThrow().safe(), builder.build(), variables);
            builder.set(Vocabulary.SAFELY_HEARD, pair, safe);
        }
        return builder.build();
    }

    private static List<List<Value>> tuples(List<Sort> sorts, Structure domains) {
        List<List<Value>> tuples = List.of(List.of());
        for (Sort sort : sorts) {
            List<List<Value>> longer = new ArrayList<>();
            for (List<Value> tuple : tuples) {
                for (Value value : domains.domain(sort)) {
                    List<Value> next = new ArrayList<>(tuple);
                    next.add(value);
                    longer.add(next);
                }
            }
            tuples = longer;
        }
        return tuples;
    }
}
