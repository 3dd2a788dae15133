package dev.earshot.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.Event.Received;
import dev.earshot.runtime.core.Event.Started;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member sees only its own input, and fails an instance in which it meets values that no proof covers. */
class UnorderedValuesTest {
    /** Its order ignores the bidder. */
    record Bid(int price, String bidder) implements Comparable<Bid> {
        @Override
        public int compareTo(Bid other) {
            return Integer.compare(price, other.price);
        }
    }

    /** Decides what it picks from the first mailbox. */
    abstract static class Picking<V> extends DecidingProcess<V, V> {
        V x;

        abstract V pick(Mailbox<V> in);

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pick());
        }

        final class Pick extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                out.send(inTurn(1), x);
            }

            @Override
            public boolean enough(Mailbox<V> in) {
                return !in.isEmpty() && in.size() == n() - 1;
            }

            @Override
            public void update(Mailbox<V> in) {
                decide(pick(in));
            }
        }
    }

    static class Comparing<V extends Comparable<V>> extends Picking<V> {
        @Override
        V pick(Mailbox<V> in) {
            return in.forAll(v -> v.compareTo(x) >= 0) ? x : in.any();
        }
    }

    static final class OfBids extends Comparing<Bid> {}

    static final class Twice extends Sequence<Bid, Bid, Comparing<Bid>, Comparing<Bid>> {
        Twice() {
            super(new Comparing<>(), 1, new Comparing<>());
        }
    }

    static final class Least<V> extends Picking<V> {
        @Override
        V pick(Mailbox<V> in) {
            return in.min();
        }
    }

    static final class Any<V> extends Picking<V> {
        @Override
        V pick(Mailbox<V> in) {
            return in.any();
        }
    }

    private static <P extends RoundProcess<?, ?>> ProcessContext<P> member(Supplier<P> maker) {
        return ProcessContext.of(Protocol.of(maker), 3, Pid.of(0), RoundPolicy.timeout(Duration.ofNanos(100)));
    }

    /** What p0 does once it has heard both others. */
    private static List<Effect> instance(ProcessContext<?> member, Bid own, Bid ofP1, Bid ofP2) {
        EffectList machine = EffectList.at(member);
        machine.on(new Started(0, own, 0));
        machine.on(new Received(1, 1, 0, SenderStatus.WORKING, ofP1));
        return machine.on(new Received(2, 2, 0, SenderStatus.WORKING, ofP2));
    }

    private static void assertFails(List<Effect> effects) {
        assertThat(effects).noneMatch(Effect.Output.class::isInstance);
        assertThat(effects)
                .filteredOn(Effect.Failed.class::isInstance)
                .singleElement()
                .satisfies(effect -> {
                    ProcessFailure failure = ((Effect.Failed) effect).failure();
                    assertThat(failure.getMessage())
                            .matches(
                                    "at p0 of .+ in round 1, the state and the messages hold values of V of which Bid.+ and"
                                            + " Bid.+ are equal by compareTo, but not by equals; proofs assume a total order .+");
                    assertThat(failure.isInLockstep()).isFalse();
                });
    }

    static Stream<ProcessContext<?>> comparing() {
        return Stream.of(member(Comparing<Bid>::new), member(OfBids::new), member(Twice::new));
    }

    @ParameterizedTest
    @MethodSource("comparing")
    void a_message_that_ties_with_the_state_fails_the_instance_also_after_a_good_one(ProcessContext<?> member) {
        assertThat(instance(member, new Bid(1, "a"), new Bid(1, "a"), new Bid(3, "c")))
                .anyMatch(Effect.RoundClosed.class::isInstance)
                .noneMatch(Effect.Failed.class::isInstance);

        assertFails(instance(member, new Bid(5, "a"), new Bid(5, "b"), new Bid(7, "c")));
    }

    @Test
    void without_the_bound_comparable_a_tie_fails_it_only_if_the_mailbox_orders_the_values() {
        Bid own = new Bid(7, "a");

        assertFails(instance(member(Least<Bid>::new), own, new Bid(5, "b"), new Bid(5, "c")));
        assertThat(instance(member(Any<Bid>::new), own, new Bid(5, "b"), new Bid(5, "c")))
                .anyMatch(Effect.Output.class::isInstance);
    }
}
