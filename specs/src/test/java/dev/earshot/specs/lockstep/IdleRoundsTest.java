package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.toy.ToyIdleVoting;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyLedVoting;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdleRoundsTest {
    /** Each process takes its right neighbour for the coordinator, which does not know that. */
    static final class Circular extends ToyIdleVoting<Integer> {
        @Override
        public Pid coord() {
            return right();
        }
    }

    /** It has enough at exactly two messages, and no longer at three. */
    static final class Exact extends ToyIdleVoting<Integer> {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pair());
        }

        final class Pair extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public boolean enough(Mailbox<Boolean> in) {
                return in.size() == 2;
            }

            @Override
            public void update(Mailbox<Boolean> in) {}
        }
    }

    private static List<String> found(Protocol<?> protocol, boolean hasRule) {
        return IdleRounds.of(protocol, List.of(3, 4), hasRule).stream()
                .map(IdleRounds.Finding::text)
                .toList();
    }

    @Test
    void an_own_enough_that_stays_false_is_named_once() {
        assertThat(found(Protocol.of(ToyIdleVoting.Overriding<Integer>::new), true))
                .containsExactly("round OwnCollect waits although no message is lost: with n=3 and inputs 0,1,2, p0 is"
                        + " sent 0 messages in round 1, and enough() stays false;"
                        + " unless it is meant to wait, let enough() return true once no more can come");
    }

    @Test
    void an_inherited_enough_is_named_only_without_silence() {
        Protocol<?> pausing = Protocol.of(ToyIdleVoting.Pausing<Integer>::new);

        assertThat(found(pausing, true)).isEmpty();
        assertThat(found(pausing, false))
                .allMatch(it -> it.endsWith("; override enough(), or switch on null messages with the rule silence"))
                .extracting(it -> it.split(" ", -1)[1])
                .containsExactly("Pause", "Listen", "Collect");
    }

    @Test
    void an_algorithm_that_claims_no_agreement_has_no_silence() {
        assertThat(found(Protocol.of(ToyIdleVoting<Integer>::new, spec -> {}), true))
                .singleElement()
                .asString()
                .endsWith("; unless the round serves as a clock, override enough() or claim Consensus.agreement()");
    }

    @Test
    void silence_misses_a_process_that_has_another_coordinator() {
        assertThat(IdleRounds.of(Protocol.of(Circular::new), List.of(3), true))
                .extracting(IdleRounds.Finding::place, IdleRounds.Finding::reason)
                .containsExactly(
                        tuple(1, IdleRounds.Reason.COORDINATORS_DIFFER),
                        tuple(3, IdleRounds.Reason.COORDINATORS_DIFFER));
    }

    @Test
    void rounds_that_get_enough_on_the_way_or_close_when_all_are_heard_are_not_named() {
        assertThat(found(Protocol.of(ToyLastVoting<Integer>::new), false)).isEmpty();
        assertThat(found(Protocol.of(Exact::new), false)).isEmpty();
        assertThat(found(Protocol.of(ToyLedVoting::new), false)).isEmpty();
    }
}
