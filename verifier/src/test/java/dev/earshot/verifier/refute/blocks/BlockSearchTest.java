package dev.earshot.verifier.refute.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.report.diagram.RunTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BlockSearchTest {
    private static final long UNITS = 3_000_000;

    private static final Protocol<Quorate> QUORATE =
            Protocol.of(Quorate::new, spec -> spec.property("agreement", Consensus.agreement()));

    static RoundSystem read(Protocol<?> protocol) {
        return Reader.create().read(protocol).orElseThrow();
    }

    private static <P extends RoundProcess<?, ?>> BlockSearch<P> search(
            Protocol<P> protocol, int rounds, long units, String... claims) {
        BlockBounds bounds = new BlockBounds(3, rounds, 100, units);
        return new BlockSearch<>(new Prover(Settings.USUAL), protocol, read(protocol), Set.of(claims), bounds);
    }

    private static Optional<Trace> smallest(Protocol<?> protocol, int rounds, String... claims) {
        try (BlockSearch<?> search = search(protocol, rounds, UNITS, claims)) {
            return search.smallest().map(BlockSearch.Refutation::run);
        }
    }

    @Test
    void a_wrong_fraction_is_refuted_in_the_smallest_group() {
        Trace run = smallest(QUORATE, 1, "agreement").orElseThrow();

        assertThat(run.schedule().n()).isEqualTo(16);
        assertThat(Trace.execute(QUORATE, run.schedule()).violation())
                .hasValueSatisfying(it -> assertThat(it.claim()).isEqualTo("agreement"));
    }

    /** Counts the rounds in a row in which it has heard exactly as many as it is told, which is no parameter. */
    static final class Streak extends DecidingProcess<Boolean, Boolean> {
        final long wanted;
        int length;

        Streak(long wanted) {
            this.wanted = wanted;
        }

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                length = in.size() == wanted ? length + 1 : 0;
            }
        }
    }

    private static Protocol<Streak> streakOf(long wanted) {
        return Protocol.of(() -> new Streak(wanted), spec -> spec.property("short", g -> g.forAll(p -> p.length < 5)));
    }

    private static Optional<Trace> amongThreeSingle(Protocol<Streak> protocol) {
        BlockBounds bounds = new BlockBounds(3, 6, 3, UNITS, BlockBounds.Restriction.SINGLE_PROCESSES);
        try (BlockSearch<?> search =
                new BlockSearch<>(new Prover(Settings.USUAL), protocol, read(protocol), Set.of("short"), bounds)) {
            return search.smallest().map(BlockSearch.Refutation::run);
        }
    }

    @Test
    void an_algorithm_that_only_its_supplier_can_make_is_refuted() {
        assertThat(smallest(streakOf(4), 6, "short").map(run -> run.schedule().n()))
                .contains(4);
    }

    @Test
    void single_processes_are_exactly_so_many_and_have_the_shortest_run() {
        Trace run = amongThreeSingle(streakOf(2)).orElseThrow();

        assertThat(run.schedule().n()).isEqualTo(3);
        assertThat(run.schedule().rounds()).hasSize(5);
        assertThat(amongThreeSingle(streakOf(4))).isEmpty();
    }

    @Test
    void a_constraint_excludes_the_run() {
        Protocol<Quorate> few = QUORATE.withClaims(spec -> {
            spec.constrain("n < 16", p -> p.n() < 16);
            spec.property("agreement", Consensus.agreement());
        });

        try (BlockSearch<?> search = search(few, 1, UNITS, "agreement")) {
            assertThat(search.smallest()).isEmpty();
            assertThat(search.isExhaustive()).isTrue();
        }
    }

    @Test
    void a_search_that_its_budget_ends_says_so() {
        try (BlockSearch<?> search = search(QUORATE, 1, 100, "agreement")) {
            assertThat(search.smallest()).isEmpty();
            assertThat(search.isExhaustive()).isFalse();
        }
    }

    @Test
    void a_solution_that_the_code_does_not_reproduce_is_no_run() {
        // among blocks, a process counts all members of its block as itself
        Protocol<Quorate> protocol = QUORATE.withClaims(spec ->
                spec.property("unique", g -> g.forAll(p -> g.count(q -> q.id() == p.id()) == 1)));

        try (BlockSearch<?> search = search(protocol, 1, UNITS, "unique")) {
            assertThat(search.smallest()).isEmpty();
        }
    }

    @Test
    void a_claim_that_cannot_be_encoded_leaves_the_others_searched() {
        Protocol<Quorate> protocol = QUORATE.withClaims(spec -> {
            spec.property("halves", g -> g.forAll(p -> p.position() / 2 != p.n()));
            spec.property("agreement", Consensus.agreement());
        });

        try (BlockSearch<?> search = search(protocol, 1, UNITS, "halves", "agreement")) {
            assertThat(search.smallest().map(BlockSearch.Refutation::claim)).contains("agreement");
            assertThat(search.isExhaustive()).isFalse();
        }
    }

    /** Takes the minimum of an empty mailbox once a tenth of the group is a whole process. */
    static final class Hasty extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        final class Vote extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.size() + n() / 10 > 0) {
                    decide(in.min());
                }
            }
        }
    }

    @Test
    void code_that_throws_only_in_a_large_group_is_found() {
        Trace run = smallest(Protocol.of(Hasty::new, spec -> {}), 1, Obligations.DEFINEDNESS)
                .orElseThrow();

        assertThat(run.schedule().n()).isEqualTo(10);
    }

    @Test
    @Tag("medium")
    void liars_that_a_constraint_underrates_are_found() {
        Protocol<OneStepWithLiars> stated = Protocol.of(() -> new OneStepWithLiars(0, 1, 1));
        Protocol<OneStepWithLiars> protocol = stated.withClaims(spec -> {
            spec.include(stated.spec(), name -> true);
            spec.constrain("too weak from f = 3", p -> p.q1 + 2 * p.q2 + p.f / 3 > 2 * p.n() + 2 * p.f);
        });

        Trace run = smallest(protocol, 2, "agreement").orElseThrow();

        assertThat(run.schedule().parameters()).containsAllEntriesOf(Map.of("f", 3));
        assertThat(run.schedule().rounds().stream().flatMap(round -> round.altered().stream()))
                .isNotEmpty()
                .allMatch(lie -> lie.sender().index() < 3);
    }

    /** That a quorum holds each decision is kept. Agreement follows from that only if any two quorums overlap. */
    private static Optional<Structure> stepAgainst(String claim) {
        RoundSystem system = read(QUORATE.withClaims(spec -> {
            spec.invariant("held", g -> g.forAll(p -> !p.decided() || p.isQuorum(g.count(q -> q.x == p.decision()))));
            spec.invariant("agreement", Consensus.agreement());
        }));
        Premises premises = new Premises(system);
        Labelled goal = system.claims().stream()
                .filter(it -> it.name().equals(claim))
                .flatMap(it -> premises.atEnd(it, 0).stream())
                .findFirst()
                .orElseThrow();
        Sequent step = new Sequent(claim, premises.stepping(0), goal);
        return BlockStepSearch.refute(new Prover(Settings.USUAL), system, 0, step, UNITS)
                .counterexample();
    }

    @Test
    @Tag("medium")
    void a_step_of_induction_that_fails_only_in_a_large_group_is_refuted() {
        assertThat(stepAgainst("agreement"))
                .hasValueSatisfying(it -> assertThat(it.n()).isGreaterThanOrEqualTo(16));
        assertThat(stepAgainst("held")).isEmpty();
    }

    @Test
    @Tag("medium")
    void a_verification_shows_the_run_by_its_blocks() {
        ClaimReport claim = new Verifier()
                .inferring(true).verify(QUORATE).claims().stream()
                        .filter(it -> it.name().equals("agreement"))
                        .findFirst()
                        .orElseThrow();

        assertThat(claim.verdict()).isInstanceOfSatisfying(Verdict.Refuted.class, refuted -> {
            assertThat(refuted.trace().schedule().n()).isEqualTo(16);
            assertThat(RunTable.of(refuted.trace()).lines().findFirst().orElseThrow())
                    .endsWith("| p8..p15 (8)");
        });
    }
}
