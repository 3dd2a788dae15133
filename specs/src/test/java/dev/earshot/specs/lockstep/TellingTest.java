package dev.earshot.specs.lockstep;

import static dev.earshot.specs.toy.ToyPriceVote.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.toy.ToyPriceVote;
import dev.earshot.specs.toy.ToyWitnessVote;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TellingTest {
    /** Keeps its output in two fields of its own, and accepts a price up to a margin above its input. */
    static final class Margin extends RoundProcess<Integer, Integer> {
        @Parameter("how much more than its input a process accepts")
        final int margin;

        int x;
        int limit;
        boolean done;
        int price;

        Margin(int margin) {
            this.margin = margin;
        }

        @Override
        protected void init(Integer input) {
            x = input;
            limit = input + margin / 4;
        }

        @Override
        protected Optional<Integer> output() {
            return done ? Optional.of(price) : Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        final class Vote extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (3 * in.size() > 2 * n()) {
                    x = in.smallestMostOften();
                    if (3 * in.countOf(x) > 2 * n() && x <= limit) {
                        done = true;
                        price = x;
                    }
                }
            }
        }

        static final class Claims implements Specification<Margin> {
            @Override
            public void specify(Spec<Margin> spec) {
                spec.invariant(LIMIT, g -> g.forAll(p -> !p.done || p.price <= p.limit));
                Consensus.claim(spec, p -> p.x);
            }
        }
    }

    @Test
    void consensus_tells_where_no_claim_minds() {
        assertThat(ToyPriceVote.claiming(spec -> {}).telling().isOn()).isTrue();
    }

    @Test
    void nobody_tells_by_default_if_a_told_result_breaks_a_claim() {
        Telling<?> telling = ToyPriceVote.claiming(ToyPriceVote::claimLimit).telling();

        assertThat(telling.isOn()).isFalse();
        assertThat(telling.harm())
                .contains(new Telling.Harm(
                        LIMIT, "with the inputs 2,0,2,2 it is false once p1 takes the" + " forwarded decision 2"));
    }

    @Test
    void a_claim_on_who_decides_in_a_step_minds_too() {
        Protocol<?> protocol = ToyPriceVote.claiming(spec -> spec.step(
                "only who hears many decides",
                (before, after) -> before.forAll(
                        p -> p.decided() || !after.at(p).decided() || 2 * before.heardCount(p) > before.n())));

        assertThat(protocol.telling().harm()).map(Telling.Harm::claim).contains("only who hears many decides");
    }

    @Test
    void an_algorithm_with_its_own_output_tells_only_if_that_is_allowed() {
        Specification<Margin> consensus = spec -> Consensus.claim(spec, p -> p.x);
        Protocol<Margin> allowed = Protocol.of(() -> new Margin(1000), spec -> {
            consensus.specify(spec);
            spec.allowTelling();
        });

        assertThat(Protocol.of(() -> new Margin(1000), consensus).telling().mightHappen())
                .isFalse();
        assertThat(Protocol.of(() -> new Margin(1000)).fixed().telling().mightHappen())
                .isFalse();
        assertThat(allowed.telling().isOn()).isTrue();
    }

    @Test
    void one_statement_forbids_telling_and_stays_when_claims_are_copied() {
        Protocol<ToyPriceVote> protocol = ToyPriceVote.claiming(Spec::forbidTelling);

        assertThat(protocol.telling().isOn()).isFalse();
        assertThat(protocol.fixed().telling().isOn()).isFalse();
    }

    @Test
    void an_included_specification_does_not_lift_a_prohibition() {
        Specification<ToyPriceVote> allowing = Spec::allowTelling;

        assertThat(ToyPriceVote.claiming(spec -> spec.include(allowing))
                        .telling()
                        .isOn())
                .isTrue();
        assertThat(ToyPriceVote.claiming(spec -> {
                            spec.forbidTelling();
                            spec.include(allowing);
                        })
                        .telling()
                        .isOn())
                .isFalse();
    }

    @Test
    void one_statement_allows_telling_and_may_except_claims() {
        Telling<ToyPriceVote> telling = ToyPriceVote.claiming(spec -> {
                    ToyPriceVote.claimLimit(spec);
                    spec.allowTelling(LIMIT);
                })
                .telling();

        assertThat(telling.isOn()).isTrue();
        assertThat(telling.claims())
                .extracting(Spec.Claim::name)
                .containsExactly(
                        "a decision has two thirds behind it",
                        "values are inputs",
                        "validity",
                        "agreement",
                        "irrevocability");
    }

    @Test
    void the_exceptions_of_several_statements_add_up() {
        Protocol<?> protocol = ToyPriceVote.claiming(spec -> {
            spec.allowTelling("validity");
            spec.allowTelling("values are inputs");
        });

        assertThat(protocol.telling().excepted()).containsExactly("validity", "values are inputs");
    }

    @Test
    void the_goal_of_a_termination_minds_too() {
        Protocol<?> protocol = ToyPriceVote.claiming(spec -> spec.termination("ends")
                .when(PerRound.complete())
                .then("nobody pays too much", g -> g.forAll(p -> !p.decided() || p.decision() <= p.limit)));

        assertThat(protocol.telling().harm()).map(Telling.Harm::claim).contains("ends");
    }

    @Test
    void allowing_it_claims_agreement_and_irrevocability_unless_they_are_claimed() {
        Protocol<ToyPriceVote> protocol = Protocol.of(ToyPriceVote::new, Spec::allowTelling);

        assertThat(protocol.spec().claims())
                .extracting(Spec.Claim::name)
                .containsExactly("told results agree", "told results are irrevocable");
        assertThat(protocol.telling().isOn()).isTrue();
        assertThat(Protocol.of(ToyPriceVote::new, ToyPriceVote::claimQuorum)
                        .telling()
                        .isOn())
                .isFalse();
    }

    @Test
    void only_a_stated_claim_can_be_excepted() {
        assertThatThrownBy(() -> ToyPriceVote.claiming(spec -> spec.allowTelling("limit")))
                .isInstanceOf(ProtocolException.class)
                .hasMessageMatching("allowTelling at TellingTest.java:\\d+: no claim so far has the name \"limit\";"
                        + " state the claims first");
    }

    static Stream<Specification<ToyWitnessVote>> liars() {
        return Stream.of(
                spec -> spec.assume(ValueFaults.onlyFirstLie(p -> p.f)),
                spec -> spec.assume(ValueFaults.synchronousByzantine(p -> p.f)),
                spec -> spec.assume(ValueFaults.atMostLiars(p -> p.f)),
                spec -> spec.assume(ValueFaults.atMostAltered(p -> p.f)),
                spec -> spec.assume(ValueFaults.safeKernelOfAllBut(p -> p.f)),
                spec -> spec.assume(ValueFaults.safeKernelMoreThan(p -> 2 * p.f)),
                spec -> spec.assume(ValueFaults.safelyHeardMoreThan(p -> 2 * p.f)),
                spec -> spec.assume(ValueFaults.onlyFirstLie(p -> p.f)).in(ToyWitnessVote.Vote.class));
    }

    @ParameterizedTest
    @MethodSource("liars")
    void nobody_tells_among_liars_even_if_it_is_allowed(Specification<ToyWitnessVote> assumption) {
        Protocol<?> protocol = ToyWitnessVote.assuming(spec -> {
            assumption.specify(spec);
            spec.allowTelling();
        });

        assertThat(protocol.telling().isOn()).isFalse();
    }
}
