package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.commit.TwoPhaseCommit;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
class DecidesByMajorityTest {
    /** Decides in whichever round it closes. */
    static class Hasty extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        void receive(Mailbox<Integer> in) {
            decide(x);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        final class Exchange extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                receive(in);
            }
        }
    }

    static class Patient extends Hasty {
        @Override
        void receive(Mailbox<Integer> in) {
            if (2 * in.size() > n()) {
                decide(x);
            }
        }

        static final class Claims implements Specification<Patient> {
            @Override
            public void specify(Spec<Patient> spec) {
                spec.decidesByMajority();
            }
        }
    }

    /** Inherits the claim, and refuses a large amount alone. */
    static final class Approval extends Patient {
        @Override
        void receive(Mailbox<Integer> in) {
            if (x > 1000 || in.size() == n()) {
                decide(x);
            }
        }
    }

    /** Decides alone on one input, which no sample has. */
    static final class Password extends Hasty {
        @Override
        void receive(Mailbox<Integer> in) {
            if (x == 48_151 || in.size() == n()) {
                decide(x);
            }
        }
    }

    /** Needs a majority, but not in one round. */
    static final class Collecting extends Hasty {
        PidSet seen = PidSet.empty();

        @Override
        void receive(Mailbox<Integer> in) {
            seen = seen.or(in.senders());
            if (2 * seen.size() > n()) {
                decide(x);
            }
        }
    }

    /** Waits for a majority and its input as a margin. The largest input overflows, and it decides alone. */
    static final class Margin extends Hasty {
        @Override
        void receive(Mailbox<Integer> in) {
            if (in.size() > n() / 2 + Math.max(0, x)) {
                decide(1);
            }
        }
    }

    static final class CappedMargin extends Hasty {
        @Override
        void receive(Mailbox<Integer> in) {
            if (in.size() > n() / 2 + Math.min(10, Math.max(0, x))) {
                decide(1);
            }
        }
    }

    /** Its sum can overflow only once a majority is heard of. */
    static final class Surcharge extends Hasty {
        @Override
        void receive(Mailbox<Integer> in) {
            if (2 * in.size() > n()) {
                decide(x + 1);
            }
        }
    }

    /** The logic takes the test for false, although the largest input passes it. */
    static final class Wrapping extends Patient {
        @Override
        protected void init(Integer input) {
            x = input;
            if (input + 1 < input) {
                decide(0);
            }
        }
    }

    /** Its sum overflows only with one message, which an assumption may exclude. */
    static final class Lonely extends Hasty {
        @Override
        void receive(Mailbox<Integer> in) {
            int extra = in.size() == 1 && n() > 50 ? Integer.MAX_VALUE : 0;
            if (in.size() > n() / 2 + extra) {
                decide(1);
            }
        }
    }

    static final class Preset extends Patient {
        @Override
        protected void init(Integer input) {
            x = input;
            if (input == 0) {
                decide(0);
            }
        }
    }

    /** Has an output of its own, from the stage that the parameter gives. */
    static final class Staged extends RoundProcess<Integer, Integer> {
        @Parameter("the first stage with an output")
        final int first;

        int stage;

        Staged(int first) {
            this.first = first;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected Optional<Integer> output() {
            return stage >= first ? Optional.of(0) : Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Boolean>() {
                @Override
                public void send(Outbox<Boolean> out) {
                    out.broadcast(true);
                }

                @Override
                public void update(Mailbox<Boolean> in) {
                    if (2 * in.size() > n()) {
                        stage = 1;
                    }
                }
            });
        }
    }

    /** The last two rounds of LastVoting, with any threshold. */
    static final class Acknowledged extends CoordinatedProcess<Boolean, Boolean> {
        @Parameter("how many acknowledgements the coordinator needs")
        final int quorum;

        boolean ready;

        Acknowledged(int quorum) {
            this.quorum = quorum;
        }

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Ack(), new Decide());
        }

        final class Ack extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.send(coord(), true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                ready = in.size() >= quorum;
            }
        }

        final class Decide extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (ready) {
                    out.broadcast(true);
                }
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (in.size() > 0) {
                    decide(true);
                }
            }
        }
    }

    /** Decides in a round that reaches one quorum, after a round that has reached another. */
    static final class TwoQuorums extends Hasty {
        @Parameter("the first quorum")
        final int q1;

        @Parameter("the second quorum")
        final int q2;

        boolean prepared;

        TwoQuorums(int q1, int q2) {
            this.q1 = q1;
            this.q2 = q2;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            if (prepared && in.size() >= q2) {
                decide(x);
            }
            prepared = in.size() >= q1;
        }
    }

    static final class PatientThenHasty extends Sequence<Integer, Integer, Patient, Hasty> {
        PatientThenHasty() {
            super(new Patient(), 1, new Hasty());
        }
    }

    private static <P extends RoundProcess<?, ?>> Report verified(Supplier<P> maker, Specification<P> premises) {
        return ToyBudget.verifier().verify(Protocol.of(maker, (Spec<P> spec) -> {
            premises.specify(spec);
            spec.decidesByMajority();
        }));
    }

    private static <P extends RoundProcess<?, ?>> Verdict verdict(Supplier<P> maker, Specification<P> premises) {
        return verdict(verified(maker, premises));
    }

    private static Verdict verdict(Report report) {
        return report.claims().stream()
                .filter(claim -> claim.name().equals(MajorityClaim.NAME))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private static Trace refutation(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.Refuted.class);
        return ((Verdict.Refuted) verdict).trace();
    }

    @Test
    void it_is_proved_where_a_decision_needs_a_majority_of_messages() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Patient::new));

        assertThat(verdict(report).strength()).isEqualTo("PROVED for all n");
        assertThat(report.exitCode()).isZero();
    }

    @Tag("medium")
    @Test
    void two_phase_commit_is_refuted_by_a_run_that_repeats() {
        Report report = verified(TwoPhaseCommit::new, spec -> {});

        Trace run = refutation(verdict(report));
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(run.violation().orElseThrow().falsePart())
                .isEqualTo("p0 has a result that depends on only 1 of 2 processes");
        assertThat(Trace.execute(run.protocol().orElseThrow(), run.schedule(), MajorityClaim.NAME))
                .isEqualTo(run);
    }

    @Tag("medium")
    @Test
    void an_inherited_claim_is_checked_against_the_code_of_the_subclass() {
        Trace run = refutation(verdict(ToyBudget.verifier().verify(Protocol.of(Approval::new))));

        assertThat(run.schedule().inputs()).anyMatch(amount -> (Integer) amount > 1000);
    }

    @Tag("medium")
    @Test
    void a_threshold_of_half_is_too_weak() {
        assertThat(verdict(() -> new Acknowledged(2), spec -> spec.constrain("most", p -> 2 * p.quorum > p.n()))
                        .strength())
                .isEqualTo("PROVED for all n with: most");
        assertThat(verdict(() -> new Acknowledged(2), spec -> spec.constrain("half", p -> 2 * p.quorum >= p.n()))
                        .strength())
                .isEqualTo("REFUTED n=2");
    }

    @Tag("medium")
    @Test
    void either_of_two_intersecting_quorums_may_be_the_majority() {
        assertThat(verdict(() -> new TwoQuorums(2, 2), spec -> spec.constrain("meet", p -> p.q1 + p.q2 > p.n())))
                .isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(() -> new TwoQuorums(2, 2), spec -> spec.constrain("touch", p -> p.q1 + p.q2 >= p.n()))
                        .isGood())
                .isFalse();
    }

    @Tag("medium")
    @Test
    void an_assumption_counts_only_if_it_is_enforced() {
        assertThat(verdict(Hasty::new, spec -> spec.assume(PerRound.majority())))
                .isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(Hasty::new, spec -> {
                    spec.assume(PerRound.majority());
                    spec.enforce("most are heard", (p, heard) -> 2 * heard > p.n());
                }))
                .isInstanceOf(Verdict.Proved.class);
    }

    @Tag("medium")
    @Test
    void a_process_that_waits_does_not_stop_the_others() {
        assertThat(verdict(
                        Hasty::new,
                        spec -> spec.enforce("p0 waits", (p, heard) -> p.id().index() != 0 || 2 * heard > p.n())))
                .isInstanceOf(Verdict.Refuted.class);
    }

    @Tag("medium")
    @Test
    void a_condition_on_inputs_does_not_count() {
        assertThat(verdict(Approval::new, spec -> spec.given("small", g -> g.forAll(p -> p.x <= 1000))))
                .isInstanceOf(Verdict.Unknown.class);
    }

    private static <P extends Hasty> Verdict verdictOnSmallInputs(Supplier<P> maker) {
        return verdict(maker, spec -> {
            spec.given("small", g -> g.forAll(p -> p.x <= 10));
            spec.invariant("they stay small", g -> g.forAll(p -> p.x <= 10));
        });
    }

    @Tag("medium")
    @Test
    void no_overflow_is_excluded_by_a_condition_on_inputs_or_by_an_assumption() {
        List<Verdict> verdicts = List.of(
                verdictOnSmallInputs(Margin::new), verdict(Lonely::new, spec -> spec.assume(PerRound.complete())));

        assertThat(verdicts)
                .allSatisfy(verdict -> assertThat(verdict)
                        .isInstanceOfSatisfying(
                                Verdict.Unknown.class,
                                it -> assertThat(it.why())
                                        .matches(
                                                "the claim also covers the runs that given and assume exclude, and for those there"
                                                        + " is no proof of \".* stays within int\" in round Exchange"
                                                        + " \\(DecidesByMajorityTest.java:\\d+\\)")));
        assertThat(verdictOnSmallInputs(Wrapping::new).isGood()).isFalse();
    }

    @Tag("medium")
    @Test
    void either_edit_that_the_report_gives_against_overflow_proves_it() {
        assertThat(verdictOnSmallInputs(CappedMargin::new)).isInstanceOf(Verdict.Proved.class);
        assertThat(verdictOnSmallInputs(Surcharge::new)).isInstanceOf(Verdict.Proved.class);
    }

    @Tag("medium")
    @Test
    void a_false_claim_without_a_run_is_unknown_and_fails() {
        Report report = verified(Password::new, spec -> {});

        assertThat(verdict(report))
                .isInstanceOfSatisfying(
                        Verdict.Unknown.class,
                        it -> assertThat(it.hint())
                                .endsWith("remove spec.decidesByMajority(), and reads wait for all members"));
        assertThat(report.exitCode()).isEqualTo(2);
    }

    @Tag("medium")
    @Test
    void a_majority_that_is_collected_over_several_rounds_is_not_refuted() {
        assertThat(verdict(Collecting::new, spec -> {})).isInstanceOf(Verdict.Unknown.class);
    }

    @Tag("medium")
    @Test
    void a_result_of_init_is_refuted_without_a_round() {
        assertThat(refutation(verdict(Preset::new, spec -> {})).schedule().rounds())
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void an_own_output_is_judged_for_all_parameters() {
        assertThat(verdict(() -> new Staged(1), spec -> spec.constrain("late", p -> p.first >= 1)))
                .isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(() -> new Staged(1), spec -> {})).isInstanceOf(Verdict.Refuted.class);
    }

    @Tag("medium")
    @Test
    void constraints_that_allow_no_group_prove_nothing() {
        assertThat(verdict(Hasty::new, spec -> spec.constrain("nobody", p -> p.n() < 0))
                        .isGood())
                .isFalse();
    }

    @Tag("medium")
    @Test
    void it_is_not_proved_among_liars() {
        assertThat(verdict(Patient::new, spec -> spec.assume(ValueFaults.atMostAltered(p -> 1))))
                .isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void a_sequence_does_not_inherit_it_from_a_part() {
        assertThat(Protocol.of(PatientThenHasty::new).spec().claimsMajority()).isFalse();
    }

    @Test
    void include_copies_it_unless_its_name_is_filtered_out() {
        Protocol<LastVoting<String>> stated = Protocol.of(LastVoting<String>::new);

        assertThat(stated.fixed().spec().claimsMajority()).isTrue();
        assertThat(stated.withClaims(spec -> spec.include(stated.spec(), name -> !name.equals(MajorityClaim.NAME)))
                        .spec()
                        .claimsMajority())
                .isFalse();
    }
}
