package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.search.LassoCheck;
import dev.earshot.verifier.pipeline.derivation.search.FoundRounds;
import dev.earshot.verifier.prove.cache.LastFindings;
import dev.earshot.verifier.report.ClosingSentence;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.DerivedRounds;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class DerivedRoundsTest {
    /** OneThirdRule. */
    static class Thirds extends DecidingProcess<Integer, Integer> {
        Integer x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        boolean adopts(Mailbox<Integer> in) {
            return 3 * in.size() > 2 * n();
        }

        final class Vote extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (adopts(in)) {
                    x = in.smallestMostOften();
                    if (3 * in.countOf(x) > 2 * n()) {
                        decide(x);
                    }
                }
            }
        }

        static void safety(Spec<? extends Thirds> any) {
            @SuppressWarnings("unchecked")
            Spec<Thirds> spec = (Spec<Thirds>) any;
            Consensus.claim(spec, p -> p.x);
            spec.invariant(
                    "locked",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
        }
    }

    static final class Unclaimed extends Thirds {
        static final class Claims implements Specification<Unclaimed> {
            @Override
            public void specify(Spec<Unclaimed> spec) {
                safety(spec);
            }
        }
    }

    /** A tie stays a tie. */
    static final class Stubborn extends Thirds {
        @Override
        boolean adopts(Mailbox<Integer> in) {
            return super.adopts(in) && 2 * in.countOf(in.smallestMostOften()) > in.size();
        }

        static final class Claims implements Specification<Stubborn> {
            @Override
            public void specify(Spec<Stubborn> spec) {
                safety(spec);
            }
        }
    }

    static final class TooWeak extends Thirds {
        static final class Claims implements Specification<TooWeak> {
            @Override
            public void specify(Spec<TooWeak> spec) {
                safety(spec);
                spec.termination("settles")
                        .when(PerRound.majority())
                        .then("one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))));
            }
        }
    }

    /** Needs the coordinators in the order of a running group. */
    static class InOrder extends CoordinatedProcess<Boolean, Integer> {
        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Greet());
        }

        boolean decides() {
            return coord() == inTurn(phase());
        }

        final class Greet extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (!in.isEmpty() && decides()) {
                    decide(0);
                }
            }
        }

        static void safety(Spec<? extends InOrder> spec) {
            spec.invariant("zero", g -> g.forAll(p -> !p.decided() || p.decision() == 0));
            spec.property("agreement", Consensus.agreement());
        }

        static final class Claims implements Specification<InOrder> {
            @Override
            public void specify(Spec<InOrder> spec) {
                safety(spec);
            }
        }
    }

    static final class UnderTheFourth extends InOrder {
        @Override
        boolean decides() {
            return coord() == inTurn(3);
        }

        static final class Claims implements Specification<UnderTheFourth> {
            @Override
            public void specify(Spec<UnderTheFourth> spec) {
                safety(spec);
            }
        }
    }

    static final class Quorate extends Thirds {
        @Parameter("least")
        private final int least;

        Quorate(int least) {
            this.least = least;
        }

        @Override
        boolean adopts(Mailbox<Integer> in) {
            return super.adopts(in) && in.size() >= least;
        }

        static final class Claims implements Specification<Quorate> {
            @Override
            public void specify(Spec<Quorate> spec) {
                safety(spec);
                spec.constrain("least", p -> 3 * p.least > 2 * p.n() && p.least <= p.n());
            }
        }
    }

    private static Report verified(Class<?> type, ProofStore store) {
        return new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), store)
                .inferring(true)
                .deriving()
                .verify(Protocol.of(type, type == Quorate.class ? Map.of("least", 3) : Map.of()));
    }

    @Test
    void the_weakest_good_rounds_are_proved_and_come_back_from_the_cache() {
        ProofStore store = ProofStore.inMemory();
        Report report = verified(Unclaimed.class, store);
        DerivedRounds derived = report.details()
                .terminations()
                .derivedFor(TerminationDiagnosis.UNCLAIMED)
                .orElseThrow();

        assertThat(report.exitCode()).isZero();
        assertThat(derived.headline()).isEqualTo("decides in these good rounds; proved for all n");
        assertThat(derived.java()).isEqualTo("""
                spec.termination("all decide")
                        .when(PerRound.uniformMoreThan(2, 3))
                        .then()
                        .when(PerRound.moreThan(2, 3))
                        .then("all have decided", Consensus.allDecided())
                        .tolerates("fewer than n/3");""");
        assertThat(derived.weakenings()).hasSizeGreaterThanOrEqualTo(4).allSatisfy(weaker -> {
            Lockstep<?> run = weaker.run().orElseThrow().schedule().execute(Protocol.of(Unclaimed::new));
            assertThat(PidSet.all(run.n())).anyMatch(p -> run.output(p).isEmpty());
        });
        assertThat(verified(Unclaimed.class, store).details().terminations())
                .isEqualTo(report.details().terminations());
    }

    @Test
    void the_last_good_rounds_are_taken_only_if_they_suffice_and_are_the_fewest() {
        LastFindings findings = new LastFindings();
        Verifier watching = new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.inMemory())
                .inferring(true)
                .deriving()
                .startingFrom(findings);
        String subject = Unclaimed.class.getName() + "." + TerminationDiagnosis.UNCLAIMED;
        String fresh = derivedJava(watching);
        FoundRounds found = findings.of(FoundRounds.class, subject).orElseThrow();

        for (int count = 1; count <= 3; count++) {
            findings.keep(
                    subject,
                    new FoundRounds(
                            Collections.nCopies(count, found.stable()),
                            found.thresholds(),
                            found.stable(),
                            found.met()));

            assertThat(derivedJava(watching)).isEqualTo(fresh);
        }
    }

    private static String derivedJava(Verifier verifier) {
        Report report = verifier.verify(Protocol.of(Unclaimed.class, Map.of()));
        return report.details().terminations().derived().get(0).java();
    }

    @Test
    void an_algorithm_that_blocks_keeps_its_verdicts_and_the_last_sentence_says_so() {
        Report report = verified(Stubborn.class, ProofStore.none());
        Trace lasso = report.details().terminations().diagnoses().get(0).lasso().orElseThrow();

        assertThat(report.exitCode()).isZero();
        assertThat(report.details().terminations().derived()).isEmpty();
        assertThat(lasso.protocol().orElseThrow().spec().terminations()).isEmpty();
        assertThat(ClosingSentence.of(report).orElseThrow()).endsWith("; but the algorithm blocks");
        assertThat(LassoCheck.of(
                                Protocol.of(Stubborn::new),
                                lasso.schedule(),
                                lasso.loop().orElseThrow())
                        .holds())
                .isTrue();
        assertThat(LassoCheck.of(
                                Protocol.of(Unclaimed::new),
                                lasso.schedule(),
                                lasso.loop().orElseThrow())
                        .holds())
                .isFalse();
    }

    @Test
    void a_run_that_blocks_only_with_chosen_coordinators_says_so() {
        assertThat(ClosingSentence.of(verified(InOrder.class, ProofStore.none()))
                        .orElseThrow())
                .endsWith("; but the algorithm blocks, with some choice of coordinators");
    }

    @Test
    void the_processes_take_turns_in_a_lasso_that_has_no_coordinators() {
        Schedule alone = new Schedule(
                UnderTheFourth.class.getName(),
                Map.of(),
                List.of(true, true, true, true),
                List.of(),
                List.of(),
                List.of(HeardOfSets.complete(4)));
        Protocol<UnderTheFourth> protocol = Protocol.of(UnderTheFourth::new);

        assertThat(LassoCheck.of(protocol, alone, 0).doubt())
                .contains("it reaches the goal of \"all decide\" in round 4");
        assertThat(LassoCheck.of(protocol, alone.withCoordinator(0, Pid.of(0)), 0)
                        .holds())
                .isTrue();
    }

    @Test
    void a_private_field_in_the_java_is_named() {
        DerivedRounds derived = verified(Quorate.class, ProofStore.none())
                .details()
                .terminations()
                .derived()
                .get(0);

        assertThat(derived.java()).contains("p.least");
        assertThat(derived.remarks()).anyMatch(it -> it.startsWith("least is private in Quorate"));
    }

    @Test
    void a_refuted_termination_gets_good_rounds_for_its_own_goal() {
        Report report = verified(TooWeak.class, ProofStore.none());
        DerivedRounds derived =
                report.details().terminations().derivedFor("settles").orElseThrow();

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.details()
                        .terminations()
                        .diagnosisOf("settles")
                        .orElseThrow()
                        .next())
                .contains(
                        "if it need not survive so many crashes, replace the good rounds by the derived ones; otherwise fix the algorithm");
        assertThat(derived.headline()).isEqualTo("reaches \"one value\" in these good rounds; proved for all n");
        assertThat(derived.rounds())
                .containsExactly(new DerivedRounds.GoodRound("Vote", "all hear the same set, of more than 2n/3"));
    }

    @Test
    void a_quick_check_and_a_build_derive_nothing() {
        Protocol<?> protocol = Protocol.of(Unclaimed::new);
        Verifier quick = new Verifier(ToyBudget.options().quickly(), Progress.none(), Reader.create()).deriving();

        assertThat(quick.verify(protocol).details().terminations()).isEqualTo(TerminationAnswers.NONE);
        assertThat(ToyBudget.verifier().diagnosing().verify(protocol).details().terminations())
                .isEqualTo(TerminationAnswers.NONE);
    }
}
