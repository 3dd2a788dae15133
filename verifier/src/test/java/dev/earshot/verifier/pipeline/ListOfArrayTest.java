package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class ListOfArrayTest {
    static final class Copying extends RoundProcess<Integer, Integer> {
        Integer[] slots;
        List<Integer> copy = List.of();

        @Override
        protected void init(Integer input) {
            slots = new Integer[n()];
            Arrays.fill(slots, 0);
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                copy = List.of(slots);
                slots[0] = in.isMajority() ? 1 : 0;
            }
        }
    }

    static final class WithNull extends RoundProcess<Integer, Integer> {
        List<Integer> copy = List.of();

        @Override
        protected void init(Integer input) {}

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Fill());
        }

        final class Fill extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                Integer[] slots = new Integer[n()];
                slots[0] = 1;
                copy = List.of(slots);
            }
        }
    }

    private static int exitCode(Protocol<?> protocol) {
        return new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.none())
                .verify(protocol)
                .exitCode();
    }

    @Test
    void the_list_has_the_elements_of_the_array() {
        assertThat(exitCode(Protocol.of(
                        Copying::new,
                        spec -> spec.step(
                                "copied",
                                (before, after) ->
                                        before.forAll(p -> after.at(p).copy.size() == p.n()
                                                && IntStream.range(0, p.n())
                                                        .allMatch(i -> after.at(p)
                                                                .copy
                                                                .get(i)
                                                                .equals(p.slots[i])))))))
                .isZero();
    }

    @Test
    void it_does_not_follow_a_later_write() {
        assertThat(exitCode(Protocol.of(
                        Copying::new,
                        spec -> spec.invariant(
                                "shared",
                                g -> g.forAll(
                                        p -> p.copy.isEmpty() || p.copy.get(0).equals(p.slots[0]))))))
                .isEqualTo(1);
    }

    @Test
    void a_null_element_throws() {
        assertThat(exitCode(Protocol.of(
                        WithNull::new, spec -> spec.invariant("short", g -> g.forAll(p -> p.copy.size() <= g.n())))))
                .isEqualTo(1);
    }
}
