package dev.earshot.runtime.sim;

import static dev.earshot.specs.toy.ToyPriceVote.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.akka.ClaimBrokenException;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.core.Effect;
import dev.earshot.runtime.core.EffectList;
import dev.earshot.runtime.core.Event;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.faults.Adversary;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.faults.Lies;
import dev.earshot.runtime.faults.Network;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyPriceVote;
import dev.earshot.specs.toy.ToyWitnessVote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who takes the result of another process, and what the monitor says of it. */
class ToldResultsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final RoundPolicy POLICY =
            RoundPolicy.timeout(Duration.ofMillis(100)).acknowledgingSynchrony();
    private static final List<Integer> LOW_LIMIT = List.of(5, 5, 5, 1);
    private static final Protocol<ToyWitnessVote> ONE_LIAR =
            ToyWitnessVote.assuming(spec -> spec.assume(ValueFaults.onlyFirstLie(p -> p.f)));

    private static Faults network(long seed) {
        return Faults.seeded(seed).delay(Delay.of(Duration.ofMillis(5)));
    }

    private static <P extends RoundProcess<?, ?>> Episode<P> run(Protocol<P> protocol, List<?> inputs, Faults faults) {
        return run(new Simulation<>(protocol, inputs.size(), POLICY, faults, 0), protocol, inputs, SECOND);
    }

    private static <P extends RoundProcess<?, ?>> Episode<P> run(
            Simulation<P> simulation, Protocol<P> protocol, List<?> inputs, long limit) {
        Episode<P> episode = Episode.start(simulation, protocol, 1, inputs);
        while (!episode.isOver() && simulation.advance(limit)) {
            assertThat(episode.failure()).isEmpty();
        }
        episode.finish();
        return episode;
    }

    @Test
    void a_process_that_cannot_decide_is_told_where_no_claim_minds() {
        Episode<?> episode = run(ToyPriceVote.claiming(spec -> {}), LOW_LIMIT, network(0));

        assertThat(episode.result(3).orElseThrow())
                .extracting(Episode.Result::value, Episode.Result::learnedFrom)
                .containsExactly(5, 0);
        assertThat(episode.broken()).isEmpty();
    }

    @Test
    void it_has_no_result_where_a_claim_minds_or_telling_is_forbidden() {
        for (Protocol<ToyPriceVote> protocol :
                List.of(ToyPriceVote.claiming(ToyPriceVote::claimLimit), ToyPriceVote.claiming(Spec::forbidTelling))) {
            Episode<?> episode = run(protocol, LOW_LIMIT, network(0));

            assertThat(episode.result(0)).map(Episode.Result::value).contains(5);
            assertThat(episode.result(3)).isEmpty();
            assertThat(episode.broken()).isEmpty();
        }
    }

    @Test
    void the_monitor_refutes_a_claim_that_a_told_result_breaks_and_the_run_replays() {
        Protocol<ToyPriceVote> protocol = ToyPriceVote.claiming(ToyPriceVote::claimLimitOfHighPrices);

        BrokenRun broken =
                run(protocol, List.of(5000, 5000, 5000, 1), network(0)).broken().orElseThrow();

        assertThat(broken.violation().claim()).isEqualTo(LIMIT);
        assertThat(broken.violation().falsePart()).isEqualTo("false once p3 takes the forwarded decision 5000");
        assertThat(Trace.execute(protocol, broken.trace().schedule(), LIMIT).violation())
                .contains(broken.violation());
    }

    @Test
    void it_does_so_with_journals_too() {
        Protocol<ToyPriceVote> protocol = ToyPriceVote.claiming(ToyPriceVote::claimLimitOfHighPrices);
        Faults faults = network(0).journals(Delay.of(Duration.ofMillis(1)));

        assertThat(run(protocol, List.of(5000, 5000, 5000, 1), faults).broken())
                .map(it -> it.violation().claim())
                .contains(LIMIT);
    }

    /** Puts out 5 once it has heard another, if its limit allows that. It has given up after five rounds. */
    static final class Bidder extends RoundProcess<Integer, Integer> {
        int limit;
        boolean done;
        boolean hasGivenUp;

        @Override
        protected void init(Integer input) {
            limit = input;
        }

        @Override
        protected Optional<Integer> output() {
            return done && limit >= 5 ? Optional.of(5) : Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Bid());
        }

        final class Bid extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(limit);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                done |= in.size() > 1 && !hasGivenUp;
                hasGivenUp = phase() >= 4;
            }
        }
    }

    private static Protocol<Bidder> bidder(Specification<Bidder> claim) {
        return Protocol.of(Bidder::new, spec -> {
            claim.specify(spec);
            spec.allowTelling();
        });
    }

    @Test
    void a_told_result_shows_in_the_output_that_the_author_has_written_and_in_no_field() {
        Protocol<Bidder> ofOutput = bidder(spec ->
                spec.invariant(LIMIT, g -> g.forAll(p -> p.output().orElse(0) <= p.limit)));
        Protocol<Bidder> ofFields = bidder(spec -> spec.invariant("one is poor", g -> g.exists(p -> p.limit < 5)));

        assertThat(run(ofOutput, LOW_LIMIT, network(0)).broken())
                .map(it -> it.violation().falsePart())
                .contains("false once p3 takes the forwarded decision 5");
        Episode<?> kept = run(ofFields, LOW_LIMIT, network(0));
        assertThat(kept.result(3)).map(Episode.Result::value).contains(5);
        assertThat(kept.broken()).isEmpty();
    }

    /** p3 is cut off for so long, and is then told. */
    private static Episode<?> toldAfter(long nanos, List<Integer> inputs) {
        Protocol<Bidder> protocol = bidder(spec -> spec.step(
                "who has given up gets nothing",
                (before, after) -> before.forAll(p -> !p.hasGivenUp
                        || p.output().isPresent()
                        || after.at(p).output().isEmpty())));
        Faults faults = network(0).isolate(4, Pid.of(3));
        Simulation<Bidder> simulation = new Simulation<>(protocol, 4, POLICY, faults, 0);
        simulation.at(nanos, faults::join);
        Episode<?> episode = run(simulation, protocol, inputs, 200 * SECOND);
        assertThat(episode.result(3).orElseThrow().learnedFrom()).isNotNegative();
        return episode;
    }

    @Test
    void the_monitor_judges_a_result_in_the_round_in_which_it_was_told() {
        assertThat(toldAfter(60 * SECOND, List.of(5, 5, 5, 5)).broken())
                .map(it -> it.violation().claim())
                .contains("who has given up gets nothing");
        assertThat(toldAfter(0, LOW_LIMIT).broken()).isEmpty();
    }

    @Test
    void it_leaves_an_excepted_claim_alone() {
        Protocol<ToyPriceVote> protocol = ToyPriceVote.claiming(spec -> {
            ToyPriceVote.claimLimit(spec);
            spec.allowTelling(LIMIT);
        });

        Episode<?> episode = run(protocol, LOW_LIMIT, network(0));

        assertThat(episode.result(3)).map(Episode.Result::value).contains(5);
        assertThat(episode.broken()).isEmpty();
    }

    @Tag("medium")
    @Test
    void a_watched_group_hands_out_no_result_that_breaks_a_claim() {
        Protocol<ToyPriceVote> protocol = ToyPriceVote.claiming(spec -> {
            ToyPriceVote.claimLimit(spec);
            spec.allowTelling();
        });

        try (Group<Integer, Integer> group = Group.of(4, protocol).watched().start()) {
            assertThatThrownBy(
                            () -> group.propose(LOW_LIMIT).toCompletableFuture().join())
                    .hasCauseInstanceOf(ClaimBrokenException.class)
                    .hasMessageContaining("false once p3 takes the forwarded decision 5");
        }
    }

    /** The result that p0 of four takes when p1, p2, … tell it these values in turn. */
    private static Optional<Object> taken(Protocol<ToyWitnessVote> protocol, RoundPolicy policy, Boolean... told) {
        EffectList process = EffectList.at(ProcessContext.of(protocol, 4, Pid.of(0), policy));
        List<Effect> effects = new ArrayList<>(process.on(new Event.Started(0, true, 0)));
        for (int i = 0; i < told.length; i++) {
            effects.addAll(process.on(new Event.Told(1, i + 1, told[i])));
        }
        return effects.stream()
                .filter(Effect.Learned.class::isInstance)
                .map(effect -> ((Effect.Learned) effect).value())
                .findFirst();
    }

    @Test
    void one_word_counts_without_liars_and_none_among_them_under_any_rules() {
        for (RoundPolicy policy :
                List.of(POLICY, RuleSet.parse("plain + telling").over(POLICY))) {
            assertThat(taken(ToyWitnessVote.assuming(spec -> {}), policy, true)).contains(true);
            assertThat(taken(ONE_LIAR, policy, true, true, true)).isEmpty();
        }
    }

    /** p3 is cut off until the others have decided, and some of these alter all that they say. */
    private static Episode<?> withLatecomer(PidSet liars, long seed) {
        Faults faults = Faults.seeded(seed)
                .network(Network.FAULTLESS.withAdversary(new Adversary(0, 0, Lies.of(ONE_LIAR, 4, liars, 1))))
                .delay(Delay.of(Duration.ofMillis(5)))
                .isolate(4, Pid.of(3));
        Simulation<ToyWitnessVote> simulation = new Simulation<>(ONE_LIAR, 4, POLICY, faults, 0);
        simulation.at(20 * SECOND, faults::join);
        return run(simulation, ONE_LIAR, List.of(true, true, true, true), 40 * SECOND);
    }

    @Test
    void among_liars_a_latecomer_computes_its_result() {
        for (long seed = 0; seed < 10; seed++) {
            Episode<?> episode = withLatecomer(PidSet.of(Pid.of(0)), seed);

            assertThat(episode.result(3).orElseThrow().learnedFrom()).isNegative();
            assertThat(episode.result(3))
                    .map(Episode.Result::value)
                    .as("seed %d", seed)
                    .contains(true);
            assertThat(episode.broken()).isEmpty();
        }
    }

    @Test
    void among_liars_a_decided_process_stays_for_those_that_need_its_messages() {
        Faults faults = network(0).isolate(5, Pid.of(3), Pid.of(4));
        Simulation<ToyWitnessVote> simulation = new Simulation<>(ONE_LIAR, 5, POLICY, faults, 0);
        simulation.plan(List.of(new Incident.Crash(90 * SECOND, 0), new Incident.Crash(90 * SECOND, 1)));
        simulation.at(100 * SECOND, faults::join);

        // only the word of p2 lets the other two reach more than f
        Episode<?> episode = run(simulation, ONE_LIAR, List.of(true, true, true, true, false), 200 * SECOND);

        assertThat(episode.result(3)).map(Episode.Result::value).contains(true);
        assertThat(episode.result(4)).map(Episode.Result::value).contains(true);
    }
}
