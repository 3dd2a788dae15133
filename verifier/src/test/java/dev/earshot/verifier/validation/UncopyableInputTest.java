package dev.earshot.verifier.validation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class UncopyableInputTest {
    record Bumped(List<Integer> list, int k) {
        Bumped {
            k = k > 900 && k < 999 ? k + 1 : k;
        }
    }

    static final class Taking extends DecidingProcess<Bumped, Boolean> {
        boolean isLarge;

        @Override
        protected void init(Bumped input) {
            isLarge = input.k() > 950;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Idle());
        }

        static final class Idle extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {}
        }
    }

    @Test
    void an_input_that_cannot_be_copied_is_no_error_of_the_reader() {
        Protocol<Taking> protocol =
                Protocol.of(Taking::new, spec -> spec.invariant("nobody decides", g -> g.none(p -> p.decided())));

        assertThatThrownBy(() -> ToyBudget.verifier(200).verify(protocol))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("the constructor of Bumped changes the k");
    }
}
