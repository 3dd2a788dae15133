package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RefusedFieldsTest {
    static final class Three extends RoundProcess<Integer, Integer> {
        double mean;
        char letter;
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        @Override
        public Optional<Integer> output() {
            return Optional.empty();
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                mean = mean / 2;
                letter = 'a';
                x = x * in.size();
            }
        }
    }

    @Tag("medium")
    @Test
    void a_refused_field_hides_no_other_refusal() {
        assertThat(Reader.create().read(Protocol.of(Three::new)).refusals())
                .map(refusal -> refusal.message())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("field mean"),
                        second -> assertThat(second).startsWith("field letter"),
                        third -> assertThat(third).contains("not linear"));
    }
}
