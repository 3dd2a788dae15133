package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What members do with inputs, results and coins, and a lock-step run does not. */
@Tag("medium")
class BeyondTheModelTest {
    /** Decides a mutable list of the input of p0. */
    static final class Listing extends DecidingProcess<Integer, List<Integer>> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Announce());
        }

        final class Announce extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!decided() && in.has(inTurn(0))) {
                    decide(new ArrayList<>(List.of(in.from(inTurn(0)))));
                }
            }
        }

        static final class Claims implements Specification<Listing> {
            @Override
            public void specify(Spec<Listing> spec) {
                spec.property("agreement", Consensus.agreement());
                spec.step("irrevocability", Consensus.irrevocability());
            }
        }
    }

    /** Decides the common coin. */
    static final class Toss extends DecidingProcess<Integer, Boolean> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Flip());
        }

        final class Flip extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (!decided()) {
                    decide(in.commonCoin());
                }
            }
        }
    }

    /** Puts out its input at first, and then the next number. */
    static final class Eager extends RoundProcess<Integer, Integer> {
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
            return List.of(new Next());
        }

        final class Next extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x++;
            }
        }
    }

    private final ScriptedGroup group = new ScriptedGroup();

    private void start(Protocol<?> protocol) {
        group.blueprint = new GroupDefinition<>("test", 3, 1, protocol, Integer.class, false);
        group.start(0, 1, 2);
    }

    private List<String> warningsOfP0() {
        return group.notices.stream()
                .filter(it -> it.startsWith("p0 can check only"))
                .toList();
    }

    @Test
    void a_user_who_changes_a_result_changes_it_for_nobody_else() {
        start(Protocol.of(Listing::new));
        group.crash(2);

        group.decide(1, 7).forEach(result -> ((List<?>) result).clear());
        group.run(30_000);
        group.decide(1, 8).forEach(result -> ((List<?>) result).clear());
        group.get(0).results().forEach(decision -> ((List<?>) decision.value()).clear());
        group.start(2);
        List<Reply> late = group.propose(2, 0, 1, 9);
        group.run(500);

        assertThat(late).extracting(Reply::kind).containsExactly(Reply.Kind.LEARNED);
        assertThat(group.decide(1, 9)).containsExactly(List.of(7), List.of(7), List.of(7));
    }

    @Test
    void the_result_is_the_output_after_the_first_round_and_not_that_of_init() {
        start(Protocol.of(Eager::new));

        assertThat(group.decide(1, 7)).containsExactly(8, 8, 8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_missed_instance_is_learned_from_one_peer_unless_that_may_lie(boolean hasLiars) {
        group.sharesInputs = true;
        start(Protocol.of(Listing::new, spec -> {
            new Listing.Claims().specify(spec);
            spec.property("validity", Consensus.validity(p -> List.of(p.x)));
            if (hasLiars) {
                spec.assume(ValueFaults.onlyFirstLie(p -> 1));
            }
        }));
        group.crash(2);
        assertThat(group.decide(1, 7)).containsExactly(List.of(7), List.of(7));

        group.start(0, 1, 2);
        group.run(3000);

        assertThat(group.get(2).results()).hasSize(hasLiars ? 0 : 1);
    }

    @Test
    void all_members_see_the_same_common_coin_also_after_a_restart() {
        start(Protocol.of(Toss::new));
        group.start(1);
        List<Object> sides = new ArrayList<>();

        for (int instance = 1; instance <= 12; instance++) {
            List<Object> results = group.decide(instance, 0);
            assertThat(results).hasSize(3).containsOnly(results.get(0));
            sides.add(results.get(0));
        }

        assertThat(sides).containsOnly(true, false);
    }

    @Test
    void a_member_warns_that_it_cannot_check_the_inputs_of_the_others() {
        start(Protocol.of(Listing::new, spec -> spec.given("inputs differ", g -> g.distinct(p -> p.x) == g.n())));

        assertThat(warningsOfP0())
                .containsExactly(
                        "p0 can check only its own input against \"inputs differ\";"
                                + " the proofs of Listing do not cover inputs that violate that together, so check them before you propose");
    }

    @Test
    void a_member_refuses_an_input_that_violates_a_condition_by_itself() {
        start(Protocol.of(Listing::new, spec -> spec.given("binary", g -> g.forAll(p -> p.x == 0 || p.x == 1))));

        assertThatThrownBy(() -> group.decide(1, 2))
                .hasMessageContaining("the input 2 of p0 violates the precondition \"binary\" of Listing,"
                        + " so the claims do not cover such a run");
    }

    @Test
    void a_shared_proposal_displaces_a_later_one() {
        group.sharesInputs = true;
        group.start(0, 1, 2);

        group.propose(1, 0, 1, 7);
        group.run(10);

        assertThat(group.decide(1, 8)).containsOnly(7);
    }

    /** Its inputs and results have one type, as those of a commit may. */
    static final class Veto extends DecidingProcess<Integer, Integer> {
        int vote;

        @Override
        protected void init(Integer input) {
            vote = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Ask());
        }

        final class Ask extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(vote);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.isComplete()) {
                    decide(in.min());
                }
            }
        }

        static final class Claims implements Specification<Veto> {
            @Override
            public void specify(Spec<Veto> spec) {
                spec.property("agreement", Consensus.agreement());
                spec.step("irrevocability", Consensus.irrevocability());
            }
        }
    }

    @Test
    void agreement_without_validity_does_not_allow_shared_proposals() {
        assertThatThrownBy(() -> MemberBehavior.of(Veto::new).sharingProposals().create("votes", 3, 0))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("sharingProposals() lets a process run with the input of another and ignore its own, and"
                        + " Veto does not claim that any input may be decided; propose at every member or use joining(…)"
                        + " if each process needs its own input, or else claim Consensus.agreement(),"
                        + " Consensus.validity(…) and Consensus.irrevocability(), as Consensus.claim does");
    }

    @Test
    void a_consensus_shares_proposals_without_a_warning() {
        group.sharesInputs = true;

        group.start(0, 1, 2);

        assertThat(warningsOfP0()).isEmpty();
    }
}
