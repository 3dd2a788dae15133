package dev.earshot.verifier.pipeline.verdicts;

import static dev.earshot.specs.toy.ToyPriceVote.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.specs.toy.ToyPriceVote;
import dev.earshot.specs.toy.ToyWitnessVote;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.report.ClosingSentence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the verdicts on lock-step runs say of first outputs and of told results. */
@Tag("medium")
class ResultVerdictsTest {
    private static final String STRENGTHEN = "if no forwarded decision can break it, state as an invariant what holds"
            + " of all processes once one has an output; otherwise ";

    private static final String SOME_RUN =
            ": with the inputs [0-9,]+ it is false once p[0-9] takes the forwarded" + " decision [0-9]";

    /** Puts out 7 once it has heard anybody, unless that is more than its budget, which may grow. */
    static final class Budget extends RoundProcess<Integer, Integer> {
        int budget;
        boolean heard;

        @Override
        protected void init(Integer input) {
            budget = input;
        }

        @Override
        protected Optional<Integer> output() {
            return limit().isPresent() ? price() : Optional.empty();
        }

        Optional<Integer> price() {
            return heard && 7 <= limit().get() ? Optional.of(7) : Optional.empty();
        }

        Optional<Integer> limit() {
            return Optional.of(budget);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Share());
        }

        final class Share extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(budget);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!in.isEmpty()) {
                    heard = true;
                    budget = Math.max(budget, in.any());
                }
            }
        }

        static final class Claims implements Specification<Budget> {
            @Override
            public void specify(Spec<Budget> spec) {
                spec.invariant(
                        LIMIT,
                        g -> g.forAll(p -> p.output().isEmpty() || p.output().get() <= p.budget));
            }
        }
    }

    /** Decides a large input at once, and never anything else. */
    static final class Prompt extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
            if (x >= 1000) {
                decide(1000);
            }
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Idle());
        }

        final class Idle extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    /** Puts out its input. */
    static final class Echo extends RoundProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.of(x);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pass());
        }

        final class Pass extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    static final class LateBudget extends Sequence<Integer, Integer, Echo, Budget> {
        LateBudget() {
            super(new Echo(), 1, new Budget());
        }
    }

    /** Puts out what the coordinator of the last round announced, if it heard that. */
    static final class Announcer extends RoundProcess<Integer, Integer> {
        int x;
        int heard;
        boolean hasHeard;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected Optional<Integer> output() {
            return hasHeard ? Optional.of(heard) : Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Announce());
        }

        final class Announce extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (id().equals(rotating(phase()))) {
                    out.broadcast(x);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                hasHeard = !in.isEmpty();
                if (hasHeard) {
                    heard = in.any();
                }
            }
        }
    }

    private static Report verify(Protocol<?> protocol) {
        return ToyBudget.verifier().verify(protocol);
    }

    private static List<String> notes(Report report) {
        return report.details().notes().forAuthors();
    }

    private static List<ClaimReport> open(Report report) {
        return report.claims().stream().filter(it -> !it.verdict().isGood()).toList();
    }

    private static Verdict verdict(Report report, String claim) {
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    /** @param example the run that the verdict describes, as a pattern */
    private static void assertWithheld(Report report, String example) {
        assertThat(open(report)).singleElement().satisfies(claim -> {
            assertThat(claim.name()).isEqualTo(LIMIT);
            Verdict.Unknown unknown = (Verdict.Unknown) claim.verdict();
            assertThat(unknown.why())
                    .matches("it is proved of the results that processes compute, but not of a forwarded" + " decision"
                            + example);
            assertThat(unknown.hint())
                    .isEqualTo((example.isEmpty() ? STRENGTHEN : "")
                            + "state spec.forbidTelling(); or, if only computed results are meant, name the claim in"
                            + " spec.allowTelling(\"" + LIMIT + "\")");
        });
        assertThat(report.exitCode()).isEqualTo(2);
    }

    @Test
    void claims_that_do_not_care_who_has_decided_are_proved_of_told_results() {
        Report report = verify(ToyPriceVote.claiming(spec -> {}));

        assertThat(report.exitCode()).isZero();
        assertThat(notes(report)).isEmpty();
        assertThat(report.notes())
                .contains("\"a decision has two thirds behind it\", \"validity\" are proved of forwarded decisions too,"
                        + " where all processes are in the same round");
    }

    @Test
    void a_claim_stays_proved_where_it_keeps_results_from_being_told() {
        Report report = verify(ToyPriceVote.claiming(ToyPriceVote::claimLimit));

        assertThat(report.exitCode()).isZero();
        assertThat(notes(report))
                .containsExactly("no decision is forwarded to a process that lags, since that would break \"" + LIMIT
                        + "\": with the inputs 2,0,2,2 it is false once p1 takes the forwarded decision 2. Add"
                        + " spec.forbidTelling() to confirm that. If only computed results are meant, add"
                        + " spec.allowTelling(\"" + LIMIT + "\") after the claims");
    }

    @Test
    void it_is_not_proved_where_results_are_told_all_the_same() {
        assertWithheld(verify(ToyPriceVote.claiming(ToyPriceVote::claimLimitOfHighPrices)), "");
        assertWithheld(
                verify(ToyPriceVote.claiming(spec -> {
                    ToyPriceVote.claimLimit(spec);
                    spec.allowTelling();
                })),
                SOME_RUN);
    }

    @Tag("heavy")
    @Test
    void either_statement_of_the_advice_proves_it() {
        Report forbidden = verify(ToyPriceVote.claiming(spec -> {
            ToyPriceVote.claimLimitOfHighPrices(spec);
            spec.forbidTelling();
        }));
        Report excepted = verify(ToyPriceVote.claiming(spec -> {
            ToyPriceVote.claimLimitOfHighPrices(spec);
            spec.allowTelling(LIMIT);
        }));

        assertThat(List.of(forbidden.exitCode(), excepted.exitCode())).containsOnly(0);
        assertThat(notes(forbidden)).isEmpty();
        assertThat(notes(excepted))
                .containsExactly("\"" + LIMIT
                        + "\" is claimed only of results that processes compute themselves, and not of"
                        + " forwarded decisions");
        assertThat(ClosingSentence.of(excepted).orElseThrow())
                .endsWith("; forwarded decisions need not satisfy \"" + LIMIT + '"');
        assertThat(ClosingSentence.of(forbidden).orElseThrow()).doesNotContain("forwarded decisions");
    }

    private static Protocol<Budget> budget(Specification<Budget> claim) {
        return Protocol.of(Budget::new, spec -> {
            claim.specify(spec);
            spec.allowTelling();
        });
    }

    @Test
    void a_claim_that_output_itself_keeps_is_not_proved_of_told_results() {
        assertWithheld(
                verify(budget(spec -> spec.invariant(
                        LIMIT,
                        g -> g.forAll(p -> p.output().isEmpty() || p.output().get() <= p.budget)))),
                SOME_RUN);
    }

    @Test
    void nor_is_one_that_reads_the_condition_through_a_method_that_output_calls() {
        assertWithheld(
                verify(budget(spec -> spec.invariant(
                        LIMIT,
                        g -> g.forAll(p -> p.output().isEmpty()
                                || p.output().get() <= p.limit().get())))),
                SOME_RUN);
    }

    @Tag("heavy")
    @Test
    void nor_is_such_a_claim_of_a_part() {
        Report report = verify(Protocol.of(LateBudget::new, Spec::allowTelling));

        assertThat(open(report)).extracting(ClaimReport::name).containsExactly("Budget: " + LIMIT);
    }

    @Test
    void nor_is_one_on_an_output_that_only_init_makes() {
        assertWithheld(
                verify(Protocol.of(Prompt::new, spec -> {
                    spec.invariant(LIMIT, g -> g.forAll(p -> !p.decided() || (p.decided(1000) && 1000 <= p.x)));
                    spec.allowTelling();
                })),
                "");
    }

    @Test
    void nor_is_a_goal_that_leaves_some_without_a_result() {
        Report report = verify(budget(spec -> spec.termination(LIMIT)
                .when(PerRound.complete())
                .then("who can pay has the price", g -> g.forAll(p -> p.output().isPresent() == (7 <= p.budget)))));

        assertWithheld(report, SOME_RUN);
    }

    @Test
    void an_own_output_is_not_bypassed_unless_that_is_allowed_and_a_note_says_so() {
        Specification<Budget> claims = spec -> {
            spec.invariant(
                    LIMIT, g -> g.forAll(p -> p.price().isEmpty() || p.price().get() <= p.budget));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
        };
        Protocol<Budget> silent = Protocol.of(Budget::new, claims);

        Report report = verify(silent);

        assertThat(silent.telling().mightHappen()).isFalse();
        assertThat(report.exitCode()).isZero();
        assertThat(notes(report))
                .containsExactly("no decision is forwarded to a process that lags, since that would bypass your"
                        + " output() with its conditions and fields; add spec.allowTelling() if any process may take"
                        + " the output of another, or spec.forbidTelling() to confirm that none may");
        assertThat(notes(verify(budget(claims)))).isEmpty();
    }

    private static final List<String> LATE = List.of(
            "of one",
            "of all",
            "of the round",
            "of a step",
            "of an invariant",
            "of a termination",
            "none at the start");

    /** All of them hold of told results if all processes are in one round. */
    private static Protocol<Counter> counting(Specification<Counter> statement) {
        return Protocol.of(Counter::new, spec -> {
            spec.invariant("all have counted", g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.hasCounted)));
            spec.invariant("it is 1", g -> g.forAll(p -> !p.decided() || p.decided(1)));
            spec.invariant("none at the start", g -> g.phase() > 0 || g.none(p -> p.decided()));
            spec.invariant("of an invariant", g -> g.none(p -> p.decided() && !p.hasCounted));
            spec.property("of one", g -> g.forAll(p -> !p.decided() || p.hasCounted));
            spec.property("of all", g -> g.forAll(p -> g.forAll(q -> !p.decided() || q.hasCounted)));
            spec.property("of the round", g -> g.forAll(p -> !p.decided() || p.round() >= 1));
            spec.property("of the result alone", g -> g.none(p -> p.decided(2)));
            spec.step("of a step", (before, after) -> after.forAll(p -> !p.decided() || p.hasCounted));
            spec.termination("of a termination")
                    .when(PerRound.complete())
                    .then("all are done", g -> g.forAll(p -> p.decided() && p.hasCounted));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            statement.specify(spec);
        });
    }

    @Test
    void a_claim_that_a_process_which_lags_need_not_satisfy_is_not_proved() {
        assertThat(open(verify(counting(spec -> {}))))
                .allSatisfy(claim -> assertThat(claim.verdict())
                        .isInstanceOfSatisfying(Verdict.Unknown.class, unknown -> {
                            assertThat(unknown.why())
                                    .endsWith(
                                            " a process that takes a forwarded decision while it lags has the state of"
                                                    + " an earlier round");
                            assertThat(unknown.hint())
                                    .startsWith(
                                            "state spec.forbidTelling(); or, if only computed results are meant, name the claims in spec.allowTelling(")
                                    .contains(LATE);
                        }))
                .extracting(ClaimReport::name)
                .containsExactlyInAnyOrderElementsOf(LATE);
    }

    /** Decides in its first round. */
    static final class Punctual extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Decide());
        }

        final class Decide extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(1);
            }
        }

        static final class Claims implements Specification<Punctual> {
            @Override
            public void specify(Spec<Punctual> spec) {
                spec.invariant("it is 1", g -> g.forAll(p -> !p.decided() || p.decided(1)));
                spec.invariant("all or none", g -> g.forAll(p -> p.decided() == (g.round() >= 1)));
                spec.property("not at once", g -> g.forAll(p -> !p.decided() || p.round() >= 1));
            }
        }
    }

    static final class LatePunctual extends Sequence<Integer, Integer, Echo, Punctual> {
        LatePunctual() {
            super(new Echo(), 1, new Punctual());
        }
    }

    @Test
    void a_goal_of_a_part_stays_a_goal_in_its_sequence() {
        assertThat(open(verify(Protocol.of(LatePunctual::new, Spec::allowTelling))))
                .extracting(ClaimReport::name)
                .containsExactlyInAnyOrder("Punctual: not at once", "Punctual: all or none");
    }

    @Test
    void either_statement_proves_it() {
        assertThat(open(verify(counting(Spec::forbidTelling)))).isEmpty();
        assertThat(open(verify(counting(spec -> spec.allowTelling(LATE.toArray(String[]::new))))))
                .isEmpty();
    }

    /** Counts its messages in every round, and decides 1 if there are any. */
    static final class Counter extends DecidingProcess<Integer, Integer> {
        boolean hasCounted;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                hasCounted = true;
                if (!in.isEmpty()) {
                    decide(1);
                }
            }
        }
    }

    /** Commits one round after it has heard all vote yes. */
    static final class Committer extends DecidingProcess<Boolean, Boolean> {
        boolean vote;
        boolean isPrepared;

        @Override
        protected void init(Boolean input) {
            vote = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        final class Vote extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(vote);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (isPrepared) {
                    decide(true);
                }
                isPrepared |= in.countOf(true) == n();
            }
        }
    }

    @Test
    void an_invariant_that_only_told_results_need_is_inferred() {
        Protocol<Committer> protocol = Protocol.of(Committer::new, spec -> {
            spec.invariant("only commits", g -> g.none(p -> p.decided(false)));
            spec.invariant("who is prepared has voted yes", g -> g.none(p -> p.isPrepared && !p.vote));
            spec.step(
                    "no commit against a vote",
                    (before, after) -> before.none(
                            p -> !p.vote && !p.decided() && after.at(p).decided()));
            spec.allowTelling();
        });

        Report inferred = ToyBudget.verifier().inferring(true).verify(protocol);

        assertThat(open(verify(protocol))).extracting(ClaimReport::name).containsExactly("no commit against a vote");
        assertThat(inferred.exitCode()).isZero();
        assertThat(inferred.inferred()).isNotEmpty();
    }

    @Test
    void no_inferred_invariant_proves_a_claim_that_a_rare_told_result_breaks() {
        assertWithheld(
                ToyBudget.verifier()
                        .inferring(true)
                        .verify(ToyPriceVote.claiming(ToyPriceVote::claimLimitOfHighPrices)),
                "");
    }

    /** Decides 1 if its limit allows that. Its own claims do not mind telling. */
    static final class Shopper extends DecidingProcess<Integer, Integer> {
        int limit;
        int firstLimit;
        boolean differs;

        @Override
        protected void init(Integer input) {
            limit = input;
            firstLimit = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Buy());
        }

        final class Buy extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                differs = limit != firstLimit;
                if (limit >= 1) {
                    decide(1);
                }
            }
        }

        static final class Claims implements Specification<Shopper> {
            @Override
            public void specify(Spec<Shopper> spec) {
                spec.leaveOut(ResultVerdictsTest.class.getName() + ".claimLimit");
                spec.invariant("the price is 1", g -> g.forAll(p -> !p.decided() || p.decided(1)));
                spec.property("agreement", Consensus.agreement());
                spec.step("irrevocability", Consensus.irrevocability());
            }
        }
    }

    private static void claimLimit(Spec<Shopper> spec) {
        spec.invariant(LIMIT, g -> g.forAll(p -> !p.decided() || p.decision() <= p.limit));
    }

    static Stream<Protocol<Shopper>> testsOfShopper() {
        Protocol<Shopper> shipped = Protocol.of(Shopper::new);
        return Stream.of(
                shipped.withClaims(spec -> {
                    spec.include(shipped.spec(), name -> true);
                    claimLimit(spec);
                }),
                shipped.withClaims(ResultVerdictsTest::claimLimit).fixed(),
                Protocol.of(Shopper::new, spec -> {
                    spec.include(shipped.spec(), name -> true);
                    claimLimit(spec);
                    spec.forbidTelling();
                }));
    }

    @ParameterizedTest
    @MethodSource("testsOfShopper")
    void no_proof_rests_on_telling_being_off_if_the_class_itself_tells(Protocol<Shopper> tested) {
        assertThat(tested.telling().isOn()).isFalse();

        assertThat(open(verify(tested))).singleElement().satisfies(claim -> {
            assertThat(claim.name()).isEqualTo(LIMIT);
            assertThat(((Verdict.Unknown) claim.verdict()).hint())
                    .startsWith("state spec.forbidTelling() in the specification of Shopper itself");
        });
    }

    @Test
    void a_claim_that_is_proved_given_another_must_hold_of_told_results_too() {
        Protocol<Shopper> shipped = Protocol.of(Shopper::new);
        Report report = verify(shipped.withOwnClaims(spec -> {
            spec.include(shipped.spec(), name -> true);
            claimLimit(spec);
            // true, since no round changes a limit, but no invariant says that
            spec.invariant("limits match", g -> g.forAll(p -> !p.differs));
            spec.allowTelling();
        }));

        assertThat(verdict(report, "the price is 1")).isEqualTo(new Verdict.Given(List.of("limits match"), false));
        assertThat(verdict(report, LIMIT))
                .isInstanceOfSatisfying(
                        Verdict.Unknown.class,
                        unknown -> assertThat(unknown.why())
                                .startsWith("given \"limits match\", it is proved of the results that"
                                        + " processes compute, but not of a forwarded decision"));
    }

    @Test
    void claims_that_stand_for_those_of_the_class_may_switch_it_off() {
        Protocol<Shopper> shipped = Protocol.of(Shopper::new);
        Protocol<Shopper> edited = shipped.withOwnClaims(spec -> {
            spec.include(shipped.spec(), name -> true);
            claimLimit(spec);
        });

        assertThat(verify(edited).exitCode()).isZero();
    }

    @Test
    void agreement_on_outputs_that_may_change_is_not_proved_however_it_is_written() {
        List<Specification<Announcer>> spellings = List.of(
                spec -> spec.invariant("agreement", Consensus.agreement()),
                spec -> spec.step("agreement", (before, after) -> after.distinct(p -> p.output()) <= 1),
                spec -> spec.invariant("agreement", g -> g.exists(c -> g.forAll(p -> !p.hasHeard || p.heard == c.x))),
                spec -> spec.invariant("agreement", g -> g.distinct(p -> p.output()) <= 1),
                spec -> spec.invariant(
                        "agreement", g -> g.forAll(p -> g.none(q -> p.hasHeard && q.hasHeard && p.heard != q.heard))));

        for (Specification<Announcer> agreement : spellings) {
            Report report = verify(Protocol.of(Announcer::new, agreement));

            assertThat(report.exitCode()).isEqualTo(2);
            assertThat(verdict(report, "agreement"))
                    .isInstanceOfSatisfying(
                            Verdict.Unknown.class,
                            unknown -> assertThat(unknown.why())
                                    .contains("outputs change: with the inputs ", " can change the output of p"));
        }
    }

    @Test
    void agreement_alone_is_proved_if_outputs_do_not_change_and_the_invariant_for_that_is_inferred() {
        Protocol<Counter> protocol = Protocol.of(
                Counter::new,
                spec -> spec.invariant(
                        "agreement",
                        g -> g.none(p -> g.exists(q -> p.decided() && q.decided() && !p.decided(q.decision())))));
        Protocol<Counter> inductive = Protocol.of(Counter::new, spec -> {
            spec.invariant("it is 1", g -> g.forAll(p -> !p.decided() || p.decided(1)));
            spec.property("agreement", Consensus.agreement());
        });

        assertThat(open(verify(inductive))).isEmpty();
        assertThat(open(ToyBudget.verifier().inferring(true).verify(protocol))).isEmpty();
    }

    private static void claimConsensusInOtherWords(Spec<ToyPriceVote> spec) {
        ToyPriceVote.claimQuorum(spec);
        spec.property("agreement", g -> g.distinct(p -> p.decided() ? p.decision() : null) <= 1);
        spec.step(
                "decisions stay",
                (before, after) ->
                        before.forAll(p -> !p.decided() || after.at(p).decided(p.decision())));
    }

    @Tag("heavy")
    @Test
    void consensus_in_other_words_is_told_which_statement_to_add() {
        Report report = verify(Protocol.of(ToyPriceVote::new, ResultVerdictsTest::claimConsensusInOtherWords));
        Protocol<ToyPriceVote> advised = Protocol.of(ToyPriceVote::new, spec -> {
            claimConsensusInOtherWords(spec);
            spec.allowTelling();
        });
        Report then = verify(advised);

        assertThat(notes(report))
                .containsExactly("the claims imply agreement and irrevocability, but do not use Consensus, so no"
                        + " decision is forwarded to a process that lags; add spec.allowTelling() to forward it, or"
                        + " spec.forbidTelling() to confirm that");
        assertThat(then.exitCode()).isZero();
        assertThat(notes(then)).isEmpty();
        assertThat(advised.telling().isOn()).isTrue();
    }

    @Test
    void claims_on_results_are_proved_among_liars_whose_bound_changes_since_nobody_is_told() {
        Report report = verify(ToyWitnessVote.assuming(
                spec -> spec.assume(ValueFaults.onlyFirstLie(p -> p.phase() < 3 ? 0 : 1))));

        assertThat(open(report)).isEmpty();
    }

    /** The class with these liars, under a test that assumes those. */
    private static Protocol<ToyWitnessVote> tested(
            Specification<ToyWitnessVote> ofClass, Specification<ToyWitnessVote> ofTest) {
        Protocol<ToyWitnessVote> test = ToyWitnessVote.assuming(ofTest);
        return test.withOwnClaims(
                        spec -> spec.include(ToyWitnessVote.assuming(ofClass).spec(), name -> true))
                .withClaims(spec -> spec.include(test.spec(), name -> true));
    }

    @Test
    void of_results_only_irrevocability_is_proved_among_liars_that_a_telling_class_does_not_expect() {
        Report report = verify(tested(spec -> {}, spec -> spec.assume(ValueFaults.onlyFirstLie(p -> 1))));

        assertThat(open(report))
                .allSatisfy(claim -> assertThat(((Verdict.Unknown) claim.verdict()).why())
                        .endsWith("the specification of the class itself expects no Byzantine processes, so a process"
                                + " that lags may take a forged decision"))
                .extracting(ClaimReport::name)
                .containsExactly("nobody decides false", "agreement");
        assertThat(verdict(report, "irrevocability")).isInstanceOf(Verdict.Proved.class);
    }

    @Test
    void all_are_if_the_class_expects_any_liar() {
        Report report = verify(tested(
                spec -> spec.assume(ValueFaults.onlyFirstLie(p -> p.f > 0 ? 1 : 0)),
                spec -> spec.assume(ValueFaults.onlyFirstLie(p -> p.f > 0 ? 2 : 0))));

        assertThat(open(report)).isEmpty();
    }

    @Test
    void a_proof_of_told_results_names_the_agreement_that_only_the_class_claims() {
        Report report =
                verify(Protocol.of(Shopper::new, spec -> spec.invariant("no two", g -> g.none(p -> p.decided(2)))));

        assertThat(notes(report))
                .containsExactly(
                        "\"no two\" is proved of forwarded decisions only given \"agreement\", \"irrevocability\","
                                + " which this report does not prove");
    }

    @Test
    void a_note_says_that_inferred_invariants_are_about_computed_results() {
        Protocol<ToyWitnessVote> protocol = Protocol.of(ToyWitnessVote::new, spec -> spec.allowTelling());

        Report report = ToyBudget.verifier().inferring(true).verify(protocol);

        assertThat(report.exitCode()).isZero();
        assertThat(report.notes())
                .anyMatch(note ->
                        note.matches("the inferred invariants .* add spec.allowTelling\\(\".+\"\\) after them"));
    }

    @Test
    void allowing_it_among_liars_gets_a_note() {
        Report report = verify(ToyWitnessVote.assuming(spec -> {
            spec.assume(ValueFaults.onlyFirstLie(p -> 1));
            spec.allowTelling();
        }));

        assertThat(notes(report))
                .contains("no decision is forwarded in spite of allowTelling(), since a Byzantine process could forge"
                        + " one; each process computes its own result, and the statement can go");
    }
}
