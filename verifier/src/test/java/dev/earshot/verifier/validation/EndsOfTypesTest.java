package dev.earshot.verifier.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Cases use the constants of the code and their neighbours, which may lie beyond the ends of int and long. */
class EndsOfTypesTest {
    static final class Guarded extends DecidingProcess<Integer, Integer> {
        long term;
        boolean isAtEnd;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Long> {
            @Override
            public void send(Outbox<Long> out) {
                out.broadcast(term);
            }

            @Override
            public void update(Mailbox<Long> in) {
                if (in.isEmpty() && term <= Long.MAX_VALUE - 2) {
                    term += 2;
                } else if (term >= Long.MIN_VALUE + 2) {
                    term -= 2;
                }
                isAtEnd = term == Long.MAX_VALUE
                        || term == Long.MAX_VALUE - 2
                        || term == Long.MIN_VALUE
                        || term == Integer.MAX_VALUE - 2
                        || term == Integer.MIN_VALUE + 2;
            }
        }
    }

    @Tag("medium")
    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void code_with_constants_at_and_beside_the_ends_is_validated() {
        Protocol<Guarded> protocol = Protocol.of(Guarded::new);
        RoundSystem read = Reader.create().read(protocol).read().orElseThrow();

        Validator.Result result = Validator.validate(protocol, read, 0, 300);

        assertThat(result.comparisons()).isGreaterThan(300);
    }
}
