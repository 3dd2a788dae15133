package dev.earshot.verifier.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Cases start from states that no run reaches. There the counter of a correct loop may wrap around for ever. */
class WrappingLoopTest {
    static final class Window extends RoundProcess<Integer, Integer> {
        boolean isAtEnd;
        int seen;

        int width() {
            int start = isAtEnd ? Integer.MAX_VALUE - 1 : 0;
            int width = 0;
            for (int slot = start; slot <= start + 1; slot++) {
                width++;
            }
            return width;
        }

        @Override
        protected void init(Integer input) {}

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
                out.broadcast(width());
            }

            @Override
            public void update(Mailbox<Integer> in) {
                seen = width();
            }
        }

        static final class Claims implements Specification<Window> {
            @Override
            public void specify(Spec<Window> spec) {
                spec.invariant("two slots", g -> g.forAll(p -> p.width() == 2));
            }
        }
    }

    @Test
    void send_update_and_claims_do_not_run_where_they_overflow() {
        Protocol<Window> protocol = Protocol.of(Window::new);
        RoundSystem read = Reader.create().read(protocol).read().orElseThrow();

        Validator.Result result = Validator.validate(protocol, read, 0, 50);

        assertThat(result.outOfRange()).isPositive().isLessThan(result.comparisons());
    }
}
