package dev.earshot.verifier.pipeline.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Beside a result, a proved claim reads nothing of that process that rounds change. All processes here get their results
 * in the same round, so every claim is true of told results in lock-step.
 */
@NullMarked
@Tag("medium")
class LaggingClaimsTest {
    private static final String ROUND = "the round";
    private static final String DONE = "the field done";

    /** Puts out 7 after one round. */
    static class Bidder extends RoundProcess<Integer, Integer> {
        int limit;
        int bid;
        boolean done;

        @Override
        protected void init(Integer input) {
            limit = input;
        }

        @Override
        protected Optional<Integer> output() {
            return done ? Optional.of(bid) : Optional.empty();
        }

        boolean has() {
            return output().isPresent();
        }

        Optional<Integer> paid() {
            return done ? Optional.of(1) : Optional.empty();
        }

        boolean isFinished() {
            return done;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Bid());
        }

        final class Bid extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                bid = 7;
                done = true;
            }
        }
    }

    /** No field decides when it has an output. */
    static final class Timed extends Bidder {
        @Override
        protected Optional<Integer> output() {
            return round() >= 1 ? Optional.of(7) : Optional.empty();
        }
    }

    /** Decides 7 in the second round of each phase, after an opening round. */
    static final class Slow extends CoordinatedProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> openingRounds() {
            return List.of(new Open());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wait(), new Decide());
        }

        class Silent extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(n());
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }

        final class Open extends Silent {}

        final class Wait extends Silent {}

        final class Decide extends Silent {
            @Override
            public void update(Mailbox<Integer> in) {
                decide(7);
            }
        }
    }

    static final class TwoBids extends Sequence<Integer, Integer, Timed, Bidder> {
        TwoBids() {
            super(new Timed(), 1, new Bidder());
        }
    }

    /** Exactly these claims are open, each for its cause, and all are proved after the edit that the report gives. */
    private static <P extends RoundProcess<?, ?>> void assertCauses(
            Supplier<P> maker, Specification<P> claims, Map<String, String> causes) {
        Map<String, Verdict.Unknown> open = open(maker, claims);

        assertThat(open).containsOnlyKeys(causes.keySet());
        open.forEach((claim, verdict) -> assertThat(verdict.why())
                .as(claim)
                .isEqualTo("it is proved of the results that processes compute, but not of a forwarded"
                        + " decision: it reads " + causes.get(claim) + " beside a result, and a process that takes a"
                        + " forwarded decision while it lags has the state of an earlier round"));
        String[] exempt = Pattern.compile("\"([^\"]+)\"")
                .matcher(open.values().iterator().next().hint())
                .results()
                .map((MatchResult name) -> name.group(1))
                .toArray(String[]::new);
        assertThat(open(maker, spec -> {
                    claims.specify(spec);
                    spec.allowTelling(exempt);
                }))
                .isEmpty();
    }

    private static <P extends RoundProcess<?, ?>> Map<String, Verdict.Unknown> open(
            Supplier<P> maker, Specification<P> claims) {
        Report report = ToyBudget.verifier().verify(Protocol.of(maker, (Spec<P> spec) -> {
            claims.specify(spec);
            spec.allowTelling();
        }));
        assertThat(report.claims()).as("the claims of %s", report).isNotEmpty();
        Map<String, Verdict.Unknown> open = new HashMap<>();
        for (ClaimReport claim : report.claims()) {
            if (!claim.verdict().isGood()) {
                assertThat(claim.verdict()).as(claim.name()).isInstanceOf(Verdict.Unknown.class);
                open.put(claim.name(), (Verdict.Unknown) claim.verdict());
            }
        }
        return open;
    }

    private static <P extends Bidder> void claimShape(Spec<P> spec) {
        spec.invariant("shape", g -> g.forAll(p -> p.done == p.round() >= 1 && p.bid == (p.done ? 7 : 0)));
    }

    @Test
    void no_claim_reads_a_changing_field_of_the_told_process_even_if_output_reads_it_too() {
        Specification<Bidder> claims = spec -> {
            claimShape(spec);
            spec.assume(PerRound.complete());
            spec.property("property", g -> g.forAll(p -> p.has() == p.done));
            spec.invariant("value", g -> g.forAll(p -> p.output().orElse(0) == p.bid));
            spec.invariant("helper", g -> g.forAll(p -> !p.has() || p.isFinished()));
            spec.invariant("alias", g -> g.forAll(p -> !p.has() || g.exists(q -> q.id().equals(p.id()) && q.done)));
            spec.invariant("counts", g -> g.count(p -> p.has()) == g.count(q -> q.done));
            spec.invariant(
                    "side condition",
                    g -> g.forAll(
                            p -> !p.has() || p.paid().get().equals(p.paid().get())));
            spec.lemma(
                    "heard", (before, after) -> before.forAll(p -> !after.at(p).has() || before.heard(p, p)));
            spec.invariant("overflow", g -> g.forAll(p -> !p.has() || p.bid + 1 > p.bid));
            spec.termination("goal").then("done", g -> g.forAll(p -> p.has() && p.done));

            spec.property("the result alone", g -> g.forAll(p -> p.output().orElse(7) == 7));
            spec.invariant(
                    "a constant", g -> g.forAll(p -> p.limit > 0 || p.output().orElse(7) == 7));
            spec.invariant(
                    "a sum",
                    g -> g.forAll(
                            p -> !p.has() || p.limit > 9 || p.limit + p.output().get() < 20));
            spec.invariant("the group", g -> g.forAll(p -> !p.has() || g.exists(q -> q.done)));
        };

        assertCauses(
                Bidder::new,
                claims,
                Map.of(
                        "property", DONE,
                        "value", "the field bid",
                        "helper", DONE,
                        "alias", DONE,
                        "counts", DONE,
                        "side condition", DONE,
                        "overflow", "the field bid",
                        "heard", "who is heard of",
                        "goal", DONE));
    }

    @Test
    void an_output_may_read_the_round_but_is_a_result_all_the_same() {
        Specification<Timed> claims = spec -> {
            claimShape(spec);
            spec.invariant("field", g -> g.forAll(p -> p.has() == p.done));
            spec.invariant("round", g -> g.forAll(p -> p.has() == p.round() >= 1));

            spec.property("the result alone", g -> g.forAll(p -> p.output().orElse(7) == 7));
        };

        assertCauses(Timed::new, claims, Map.of("field", DONE, "round", ROUND));
    }

    @Test
    void no_claim_reads_the_round_in_any_way() {
        Specification<Slow> claims = spec -> {
            spec.invariant("round", g -> g.forAll(p -> p.decided() == p.round() >= 3));
            spec.invariant("phase", g -> g.phase() >= 1 || g.none(p -> p.decided()));
            spec.invariant(
                    "coordinator",
                    g -> g.forAll(p -> !p.decided() || p.decided(7) || p.coord().equals(p.id())));
            spec.step("of the opening", (before, after) -> after.none(p -> p.decided()))
                    .in(Slow.Open.class);
            spec.invariant("after the opening", g -> g.none(p -> p.decided())).after(Slow.Open.class);
            spec.step(
                            "of one round",
                            (before, after) -> before.forAll(
                                    p -> p.decided() == after.at(p).decided()))
                    .in(Slow.Wait.class);

            spec.invariant("the result alone", g -> g.forAll(p -> !p.decided() || p.decided(7)));
            spec.invariant("after one round", g -> g.none(p -> p.decided(3))).after(Slow.Wait.class);
            spec.invariant("the first round", (start, now) -> now.forAll(p -> !p.decided() || start.round() == 0));
        };

        assertCauses(
                Slow::new,
                claims,
                Map.of(
                        "round", ROUND,
                        "phase", ROUND,
                        "coordinator", ROUND,
                        "of the opening", ROUND,
                        "after the opening", ROUND,
                        "of one round", ROUND));
    }

    @Test
    void nor_whether_a_sequence_has_handed_over() {
        Specification<TwoBids> claims = spec -> {
            spec.invariant("shape", g -> g.forAll(p -> !p.handedOver() || !p.second().done || p.second().bid == 7));
            spec.invariant("handed over", g -> g.forAll(p -> !p.second().has() || p.handedOver()));

            spec.invariant("no result", g -> g.forAll(p -> !p.first().has() || p.handedOver()));
        };

        assertCauses(TwoBids::new, claims, Map.of("handed over", ROUND));
    }
}
