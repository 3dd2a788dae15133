package dev.earshot.verifier.prove.reduction.systems;

import static dev.earshot.verifier.logic.quorums.Systems.BORDER;
import static dev.earshot.verifier.logic.quorums.Systems.HEARD;
import static dev.earshot.verifier.logic.quorums.Systems.LATER;
import static dev.earshot.verifier.logic.quorums.Systems.LEADS;
import static dev.earshot.verifier.logic.quorums.Systems.P;
import static dev.earshot.verifier.logic.quorums.Systems.SENDERS;
import static dev.earshot.verifier.logic.quorums.Systems.STAMP;
import static dev.earshot.verifier.logic.quorums.Systems.TO_LEADER;
import static dev.earshot.verifier.logic.quorums.Systems.at;
import static dev.earshot.verifier.logic.quorums.Systems.column;
import static dev.earshot.verifier.logic.quorums.Systems.firstSite;
import static dev.earshot.verifier.logic.quorums.Systems.line;
import static dev.earshot.verifier.logic.quorums.Systems.position;
import static dev.earshot.verifier.logic.quorums.Systems.row;
import static dev.earshot.verifier.logic.quorums.Systems.tie;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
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
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.quorums.CanonicalForm;
import dev.earshot.verifier.logic.quorums.ProcessSet;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.quorums.QuorumTests;
import dev.earshot.verifier.logic.quorums.Systems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever the recogniser says, the sequent with names means what the original does. */
class QuorumAbstractionTest {
    private static final Term FULL_ROWS = Terms.eq(Terms.mod(Terms.n(), Terms.integer(3)), Terms.integer(0));
    private static final Term IN_GROUP = Terms.and(Terms.lt(Terms.integer(0), BORDER), Terms.le(BORDER, Terms.n()));

    private static final List<Term> TESTS = List.of(
            firstSite(SENDERS),
            Terms.not(firstSite(LATER)),
            tie(TO_LEADER),
            line(TO_LEADER, SENDERS, it -> Terms.div(position(it), Terms.integer(3))),
            column(LATER));

    private static Structure random(Random random) {
        int n = 3 * (1 + random.nextInt(2));
        Structure.Builder built = Structure.of(n)
                .set((Function) ((Apply) BORDER).symbol(), new Value.Int(1 + random.nextInt(n)))
                .computed(HEARD, any -> new Value.Truth(random.nextInt(4) > 0))
                .computed(LEADS, any -> new Value.Truth(random.nextBoolean()))
                .computed(STAMP, any -> new Value.Int(random.nextInt(4)));
        return built.build();
    }

    private static Sequent sequent() {
        List<Labelled> hypotheses = new ArrayList<>(List.of(new Labelled("shape", Terms.and(FULL_ROWS, IN_GROUP))));
        TESTS.forEach(it -> hypotheses.add(new Labelled("test", Terms.exists(P, it))));
        return new Sequent("tests", hypotheses, new Labelled("goal", Literal.FALSE));
    }

    /** The laws that the sequent gets, by parts and by wholes, with the definitions in place of the names. */
    private static List<Term> laws(Predicate<MeetingLaw> holds) {
        QuorumNames names = new QuorumNames();
        return Stream.of(
                        QuorumAbstraction.byParts(sequent(), names, holds),
                        QuorumAbstraction.byWholes(sequent(), names, holds))
                .flatMap(it -> it.orElseThrow().hypotheses().stream())
                .filter(it -> it.label().equals(MeetingLaw.NAME))
                .map(it -> names.defined(it.formula(), Set.of()))
                .toList();
    }

    private static boolean holdEverywhere(List<Term> formulas) {
        Random random = new Random(1);
        return Stream.generate(() -> random(random))
                .limit(60)
                .allMatch(structure -> formulas.stream().allMatch(it -> Evaluator.holds(it, structure)));
    }

    /** By trying each set with its complement, in the groups of the random structures. The systems here grow with the set. */
    private static boolean isTrue(MeetingLaw law) {
        for (int n : new int[] {3, 6}) {
            for (int border = 1; border <= n; border++) {
                for (int set = 0; set < 1 << n; set++) {
                    if (isQuorum(law.one(), n, border, set) && isQuorum(law.other(), n, border, ~set)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private static boolean isQuorum(QuorumSystem system, int n, int border, int set) {
        return Evaluator.holds(
                system.test(),
                Structure.of(n)
                        .set((Function) ((Apply) BORDER).symbol(), new Value.Int(border))
                        .computed(
                                QuorumSystem.MEMBER,
                                at -> new Value.Truth((set >> ((Value.Process) at.get(0)).index() & 1) != 0))
                        .build());
    }

    @Test
    void a_renamed_formula_keeps_its_value() {
        QuorumNames names = new QuorumNames();

        for (Term test : TESTS) {
            Term named = names.inParts(names.inWholes(test));

            assertThat(Rewriting.contains(named, Bind.class::isInstance))
                    .as("%s", named)
                    .isFalse();
            assertThat(holdEverywhere(List.of(Terms.forAll(P, Terms.eq(names.defined(named, Set.of()), test)))))
                    .as("%s", test)
                    .isTrue();
        }
    }

    @Test
    void the_instances_of_true_laws_hold_and_those_of_all_laws_do_not() {
        Map<MeetingLaw, Boolean> known = new HashMap<>();
        List<Term> instances = laws(law -> known.computeIfAbsent(law, QuorumAbstractionTest::isTrue));

        assertThat(instances).hasSizeGreaterThan(10);
        assertThat(holdEverywhere(instances)).isTrue();
        assertThat(holdEverywhere(laws(any -> true))).isFalse();
    }

    /** The laws that are asked for, if a round keeps two tests in fields and the goal is about some of these fields. */
    private static Set<MeetingLaw> askedFor(String... read) {
        Term round = Terms.and(
                Terms.forAll(P, Terms.eq(field("row"), row(SENDERS))),
                Terms.forAll(P, Terms.eq(field("column"), column(SENDERS))));
        Term goal = Terms.forAll(
                P, Terms.or(Stream.of(read).map(QuorumAbstractionTest::field).toList()));
        Set<MeetingLaw> asked = new HashSet<>();
        QuorumAbstraction.byWholes(
                new Sequent("keeps", List.of(new Labelled("round", round)), new Labelled("goal", goal)),
                new QuorumNames(),
                law -> {
                    asked.add(law);
                    return false;
                });
        return asked;
    }

    private static Term field(String name) {
        return Terms.apply(Function.of(name, List.of(Sort.PID), Sort.BOOL, Role.STATE_PRIMED), P);
    }

    @Test
    void no_law_is_asked_of_a_test_whose_result_the_goal_does_not_read() {
        assertThat(askedFor("other")).isEmpty();
        assertThat(askedFor("row")).isNotEmpty().doesNotContainAnyElementsOf(askedFor("column"));
        assertThat(askedFor("row", "column")).containsAll(askedFor("row")).containsAll(askedFor("column"));
    }

    @Test
    void a_test_that_the_recogniser_takes_for_another_system_gets_no_name() {
        QuorumNames mistaken =
                new QuorumNames(name -> new QuorumTests((system, set) -> name.apply(Systems.of(Systems::column), set)));

        assertThat(Rewriting.functions(mistaken.inParts(row(SENDERS)))).contains(HEARD);
        assertThat(Rewriting.functions(mistaken.inParts(column(SENDERS)))).doesNotContain(HEARD);
    }

    @Test
    void nor_does_one_that_it_takes_for_a_test_of_another_set() {
        QuorumNames mistaken = new QuorumNames(name -> new QuorumTests(
                (system, set) -> name.apply(system, new ProcessSet(set.element(), SENDERS.apply(set.element())))));

        assertThat(Rewriting.functions(mistaken.inParts(firstSite(TO_LEADER)))).contains(HEARD);
        assertThat(Rewriting.functions(mistaken.inParts(firstSite(SENDERS)))).doesNotContain(HEARD);
    }

    @Test
    void formulas_are_the_same_only_if_they_have_the_same_values() {
        List<Term> all = new ArrayList<>();
        for (UnaryOperator<Term> set : List.of(SENDERS, TO_LEADER, LATER)) {
            Stream.of(firstSite(set), tie(set), row(set), column(set)).forEach(it -> {
                all.addAll(List.of(it, Terms.not(it), new CanonicalForm().of(it)));
                all.add(Terms.and(Terms.apply(LEADS, P), it));
            });
        }
        int same = 0;
        for (Term a : all) {
            for (Term b : all.subList(all.indexOf(a) + 1, all.size())) {
                if (SameFormula.holds(a, b)) {
                    assertThat(holdEverywhere(List.of(Terms.forAll(P, Terms.eq(a, b)))))
                            .as("%s and %s", a, b)
                            .isTrue();
                    same++;
                }
            }
        }
        assertThat(same).isGreaterThanOrEqualTo(12);
    }

    @Test
    void the_comparison_gives_up_on_formulas_with_too_many_cases() {
        List<Term> atoms = IntStream.range(0, 40)
                .<Term>mapToObj(i -> Var.fresh("a" + i, Sort.BOOL))
                .toList();

        assertThat(haveSameParity(atoms.subList(0, 8))).isTrue();
        assertThat(haveSameParity(atoms)).isFalse();
    }

    private static boolean haveSameParity(List<Term> atoms) {
        Term forwards = Literal.FALSE;
        Term backwards = Literal.FALSE;
        for (int i = 0; i < atoms.size(); i++) {
            forwards = Terms.ite(atoms.get(i), Terms.not(forwards), forwards);
            backwards = Terms.ite(atoms.get(atoms.size() - 1 - i), Terms.not(backwards), backwards);
        }
        return SameFormula.holds(forwards, backwards);
    }
}
