package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.z3.Context;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.reduction.Flattening;
import dev.earshot.verifier.prove.reduction.Leaf;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.reduction.instances.InstanceSearch;
import dev.earshot.verifier.prove.reduction.schemes.Scheme;
import dev.earshot.verifier.prove.smt.script.ClauseDerivation;
import dev.earshot.verifier.prove.smt.script.ClauseInstance;
import dev.earshot.verifier.prove.smt.script.Script;
import dev.earshot.verifier.prove.smt.script.SmtLibWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Instances that models choose prove the usual arguments, prove nothing false, and are derived by the kernel. */
@ExtendWith(Z3OptionsReset.class)
class InstanceSolverTest {
    private static final long UNITS = 60_000;

    /** The arguments whose sets share a condition, so that some edits of their overlaps are still true. */
    private static final Set<QuorumArguments> CHANGE_MEMBERS = Set.of(
            QuorumArguments.MAJORITIES_MEET_IF_ONE_MEMBER_JOINS,
            QuorumArguments.MAJORITIES_MEET_IF_ONE_MEMBER_LEAVES,
            QuorumArguments.A_SET_KEEPS_ITS_SIZE_IF_A_MEMBER_IS_REPLACED);

    private final Prover prover = new Prover(Settings.USUAL);
    private final InstanceSolver instances = prover.guided().byModels();
    private final Context context = new Context();
    private final Solver solver = context.mkSimpleSolver();

    @AfterEach
    void close() {
        context.close();
    }

    private InstanceSolver.Result refute(Sequent sequent, int seed) {
        return instances.refute(new InstanceSearch(new Flattening(sequent).plain()), seed, UNITS);
    }

    /** The search once it has ended, with a refutation or without. */
    private InstanceSearch searched(Sequent sequent) {
        InstanceSearch search = new InstanceSearch(new Flattening(sequent).plain());
        instances.refute(search, 0, UNITS);
        return search;
    }

    private Certificate certificate(Sequent sequent) {
        Certificate.Step step = new Certificate.Step(
                new Leaf(List.of(), sequent),
                new GuidedSolver.Guidance(ClauseEncoding.QUORUMS.with(EncodingFeature.BY_MODELS), 0, false),
                UNITS,
                Optional.of(refute(sequent, 0).refutation().orElseThrow()));
        return new Certificate(List.of(step));
    }

    private boolean isUnsatisfiable(String script) {
        solver.push();
        solver.add(context.parseSMTLIB2String(script, null, null, null, null));
        Status status = solver.check();
        solver.pop();
        return status == Status.UNSATISFIABLE;
    }

    private List<String> rejected(InstanceSearch search, Map<Scheme, Clause> clauses) {
        return ClauseDerivation.of(search.deriver(), clauses).stream()
                .filter(it -> !(it instanceof ClauseDerivation.Steps steps
                        && steps.scripts().stream().allMatch(this::isUnsatisfiable)))
                .map(ClauseDerivation::origin)
                .toList();
    }

    private static Map<Scheme, Clause> schemes(InstanceSearch search) {
        Map<Scheme, Clause> all = new LinkedHashMap<>();
        search.instances()
                .keySet()
                .forEach(it -> all.put(it.scheme(), it.scheme().clause()));
        return all;
    }

    private static Clause with(Clause clause, Term matrix) {
        return new Clause(clause.origin(), clause.variables(), matrix, clause.patterns());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("medium")
    void an_argument_is_proved_with_any_seed_and_order_and_not_if_it_is_one_too_weak(QuorumArguments argument) {
        for (int seed = 0; seed < 3; seed++) {
            List<Labelled> hypotheses = new ArrayList<>(argument.valid().hypotheses());
            Collections.shuffle(hypotheses, new Random(seed));

            assertThat(refute(
                                    new Sequent(
                                            "shuffled",
                                            hypotheses,
                                            argument.valid().goal()),
                                    seed)
                            .refutation())
                    .as("seed %d", seed)
                    .isPresent();
        }
        assertThat(refute(argument.oneTooWeak(), 0).refutation()).isEmpty();
        assertThat(prover.searched(List.of(argument.oneTooWeak()), 1).get(0).refuted())
                .isPresent();
    }

    @Test
    void a_false_goal_fails_before_the_budget_is_used() {
        Check check =
                refute(QuorumArguments.TWO_MAJORITIES_MEET.oneTooWeak(), 0).check();

        assertThat(check.reason()).isEqualTo("no further instances help");
        assertThat(check.exhausted()).isFalse();
    }

    @Test
    void a_second_attempt_goes_on_where_the_budget_ended_the_first() {
        InstanceSearch search = new InstanceSearch(QuorumArguments.SO_IT_IS_IF_THE_LOCK_COUNTS_WHO_KNOWS.valid());
        long whole = refute(QuorumArguments.SO_IT_IS_IF_THE_LOCK_COUNTS_WHO_KNOWS.valid(), 0)
                .check()
                .effort();

        Check first = instances.refute(search, 0, whole * 2 / 3).check();
        Check second = instances.refute(search, 0, UNITS).check();

        assertThat(first.reason()).isEqualTo(Check.exhaustion(whole * 2 / 3));
        assertThat(second.verdict()).isEqualTo(Check.Verdict.UNSATISFIABLE);
        assertThat(second.effort()).isLessThan(whole);
    }

    @Test
    void the_core_leaves_out_a_needless_hypothesis() {
        assertThat(prover.core(certificate(QuorumArguments.THE_LATEST_VOTE_OF_A_QUORUM_IS_LOCKED.valid())))
                .containsExactly("given 0", "given 1", "given 2", "not goal");
    }

    @Test
    void the_core_has_the_hypothesis_that_made_the_mailboxes_equal() {
        assertThat(prover.core(certificate(QuorumArguments.ALL_WHO_HEAR_THE_SAME_COUNT_THE_SAME.valid())))
                .containsExactlyInAnyOrder("given 0", "given 1", "not goal");
    }

    @Test
    void the_evidence_is_unsatisfiable_without_quantifiers_and_derives_each_clause() {
        ProofEvidence evidence =
                ProofEvidence.of(prover, certificate(QuorumArguments.SO_IT_IS_IF_THE_LOCK_COUNTS_WHO_KNOWS.valid()));

        assertThat(evidence.parts()).hasSize(1).noneMatch(Script::quantified);
        assertThat(evidence.derivations())
                .allMatch(ClauseDerivation.Steps.class::isInstance)
                .map(ClauseDerivation::origin)
                .contains("large sets meet", "instance", "witness");
        assertThat(evidence.scripts()).allMatch(this::isUnsatisfiable);
    }

    @Test
    @Tag("medium")
    void the_kernel_derives_every_scheme_and_rejects_a_fault_in_any() {
        Set<String> origins = new TreeSet<>();
        Set<String> planted = new HashSet<>();
        List<String> survivors = new ArrayList<>();
        for (QuorumArguments argument : QuorumArguments.values()) {
            InstanceSearch search = searched(argument.valid());
            assertThat(rejected(search, schemes(search))).as("%s", argument).isEmpty();
            schemes(search).forEach((scheme, clause) -> {
                for (Term fault : faults(clause)) {
                    origins.add(clause.origin());
                    if (!(CHANGE_MEMBERS.contains(argument) && followsFrom(clause, fault, search, scheme))
                            && planted.add(fault.toString())
                            && rejected(search, Map.of(scheme, with(clause, fault)))
                                    .isEmpty()) {
                        survivors.add(clause.origin() + ": " + fault);
                    }
                }
            });
        }

        assertThat(origins)
                .containsExactly(
                        "a full set",
                        "another member",
                        "bounds of a count",
                        "extreme member",
                        "instance",
                        "large sets meet",
                        "last member",
                        "n",
                        "positions",
                        "witness");
        assertThat(planted).hasSizeGreaterThan(100);
        assertThat(survivors).isEmpty();
    }

    /** Where the sets of an overlap share a condition, an edit of its formula may say nothing new, and so be no fault. */
    private boolean followsFrom(Clause clause, Term edited, InstanceSearch search, Scheme scheme) {
        Clause difference = with(clause, Terms.and(clause.matrix(), Terms.not(edited)));
        return scheme.clause().origin().equals("large sets meet")
                && search.instances().keySet().stream()
                        .filter(it -> it.scheme().equals(scheme))
                        .map(it -> List.of(new ClauseInstance(difference, it.values())))
                        .allMatch(it -> isUnsatisfiable(SmtLibWriter.ground("edit", List.of(difference), it)
                                .text()));
    }

    private static List<Term> faults(Clause clause) {
        boolean isPremise = clause.origin().startsWith("given")
                || Set.of("not goal", "meaning of /").contains(clause.origin());
        return isPremise || !(clause.matrix() instanceof Apply) ? List.of() : PlantedAxiomsTest.faults(clause.matrix());
    }

    /** The first test shows that the bounded check refutes each of these goals. */
    @Test
    @Tag("medium")
    void a_fault_in_any_scheme_proves_a_goal_that_small_groups_refute() {
        Set<String> caught = new TreeSet<>();
        for (QuorumArguments argument : QuorumArguments.values()) {
            InstanceSearch search = searched(argument.oneTooWeak());
            assertThat(isContradictory(search, schemes(search))).isFalse();
            schemes(search).forEach((scheme, clause) -> {
                for (Term fault : faults(clause)) {
                    Map<Scheme, Clause> clauses = schemes(search);
                    clauses.put(scheme, with(clause, fault));
                    if (!caught.contains(clause.origin()) && isContradictory(search, clauses)) {
                        caught.add(clause.origin());
                    }
                }
            });
        }

        assertThat(caught)
                .contains(
                        "a full set",
                        "another member",
                        "bounds of a count",
                        "instance",
                        "large sets meet",
                        "last member",
                        "positions",
                        "witness");
    }

    private boolean isContradictory(InstanceSearch search, Map<Scheme, Clause> clauses) {
        List<ClauseInstance> all = search.instances().keySet().stream()
                .map(it -> new ClauseInstance(clauses.get(it.scheme()), it.values()))
                .toList();
        return isUnsatisfiable(SmtLibWriter.ground("planted", List.copyOf(clauses.values()), all)
                .text());
    }

    @Test
    @Tag("medium")
    void a_random_sequent_with_a_counterexample_is_not_proved_and_its_schemes_are_derived() {
        assertSound(0, 40);
    }

    @Test
    @Tag("heavy")
    void nor_is_any_of_many_more() {
        assertSound(40, 1000);
    }

    /** Each formula is assumed or shown so that the drawn structure is a counterexample. */
    private void assertSound(int firstSeed, int end) {
        for (int seed = firstSeed; seed < end; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Structure structure = Shadowed.structure(random);
            Sequent sequent = QuorumArguments.of(
                    Terms.not(trueIn(structure, random)), trueIn(structure, random), trueIn(structure, random));
            InstanceSearch search = new InstanceSearch(new Flattening(sequent).plain());

            assertThat(instances.refute(search, seed, UNITS).refutation())
                    .as("seed %d: %s", seed, sequent)
                    .isEmpty();
            assertThat(rejected(search, schemes(search))).as("seed %d", seed).isEmpty();
        }
    }

    private static Term trueIn(Structure structure, SplittableRandom random) {
        Term term = new Shadowed(random, true).term(Sort.BOOL, 4).term();
        for (Var variable : Shadowed.VARIABLES) {
            term = random.nextBoolean() ? Terms.forAll(variable, term) : Terms.exists(variable, term);
        }
        return Evaluator.holds(term, structure) ? term : Terms.not(term);
    }
}
