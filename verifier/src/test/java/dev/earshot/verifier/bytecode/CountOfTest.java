package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.validation.Validator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counting the messages that equal a value asks each of them, by an {@code equals} that may fail or be unusual. */
class CountOfTest {
    private static final long SEED = 3;

    /** Calculates with what may overflow, and is equal to null. */
    record Mark(int at) {
        @Override
        public boolean equals(Object other) {
            return other == null || other instanceof Mark mark && mark.at + 1 == at + 1;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    static final class Counting extends RoundProcess<Integer, Integer> {
        Mark mark;
        int equal;

        @Override
        protected void init(Integer input) {
            mark = input > 2 ? null : new Mark(input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Only extends Round<Mark> {
            @Override
            public void send(Outbox<Mark> out) {
                if (mark != null) {
                    out.broadcast(mark);
                }
            }

            @Override
            public void update(Mailbox<Mark> in) {
                equal = in.countOf(mark);
            }
        }
    }

    @Test
    void what_an_equals_needs_is_asked_of_every_message() {
        RoundRelation round = Reader.create()
                .read(Protocol.of(Counting::new))
                .orElseThrow()
                .rounds()
                .get(0);

        assertThat(round.defined()).isNotEmpty();
        assertThat(round.defined())
                .allSatisfy(each -> assertThat(each.condition().free()).isSubsetOf(round.process(), round.sender()));
    }

    @Tag("medium")
    @Test
    void what_is_counted_is_what_the_code_counts() {
        Protocol<Counting> protocol = Protocol.of(Counting::new);

        Validator.validate(protocol, Reader.create().read(protocol).read().orElseThrow(), SEED, 300);
    }
}
