package dev.earshot.log.slot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.message.LogMessage;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyIdleVoting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A slot does not wait for a message that was not sent. */
class SlotSilenceTest {
    private static final SlotProtocol IDLE = SlotProtocol.of(Protocol.of(ToyIdleVoting<LogBatch>::new));
    private static final SlotProtocol PAUSING = SlotProtocol.of(Protocol.of(ToyIdleVoting.Pausing<LogBatch>::new));
    private static final LogBatch VALUE = FirstPhaseProbe.sample(1);

    private record Mail(int from, int to, LogMessage.OfSlot message) {}

    private final Queue<Mail> mail = new ArrayDeque<>();
    private final List<SlotInstance> group = new ArrayList<>();

    private void propose(SlotProtocol protocol) {
        for (int p = 0; p < 3; p++) {
            group.add(new SlotInstance(protocol, new SlotInstance.Place("log", 1, 3, p), effectsOf(p), null));
        }
        group.get(0).propose(VALUE, FirstPhaseProbe.sample(0), false);
        group.get(1).join(VALUE);
        group.get(2).join(VALUE);
    }

    private SlotInstance.Effects effectsOf(int from) {
        return new SlotInstance.Effects() {
            @Override
            public void send(int to, LogMessage message, long ticket, boolean mayWait) {
                mail.add(new Mail(from, to, (LogMessage.OfSlot) message));
            }

            @Override
            public long store(ProcessHost<?> process) {
                return 0;
            }

            @Override
            public void requireSendable(LogMessage.RoundMessage message) {}

            @Override
            public void failed(String why) {
                throw new AssertionError(why);
            }
        };
    }

    private void deliver(Predicate<Mail> arrives) {
        while (!mail.isEmpty()) {
            Mail next = mail.remove();
            if (arrives.test(next)) {
                group.get(next.to()).receive(next.from(), next.message());
            }
        }
    }

    @Test
    void rounds_of_each_kind_in_which_nobody_sends_need_no_timeout() {
        propose(PAUSING);

        deliver(any -> true);

        assertThat(group).extracting(SlotInstance::decision).containsOnly(VALUE);
    }

    @Test
    void without_silence_the_slot_waits() {
        propose(IDLE);

        deliver(it -> !(it.message() instanceof LogMessage.Silence));

        assertThat(group).extracting(SlotInstance::decision).containsOnlyNulls();
    }

    @Test
    void the_silence_of_a_majority_ends_the_round_at_a_timeout() {
        propose(IDLE);
        deliver(it -> it.from() != 2 && it.to() != 2);
        assertThat(group.get(0).lastRound()).isZero();

        group.get(0).timedOut(true, false);
        deliver(it -> it.from() != 2 && it.to() != 2);

        assertThat(group.get(0).decision()).isEqualTo(VALUE);
    }

    @Test
    void followers_that_wait_for_each_others_silence_grant_no_leases() {
        assertThat(IDLE.proved(0, true).allowsLeases()).isTrue();
        assertThat(PAUSING.proved(0, true).allowsLeases()).isFalse();
    }
}
