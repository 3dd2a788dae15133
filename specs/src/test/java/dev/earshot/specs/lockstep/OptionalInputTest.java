package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A proof for a type variable counts each of its values in {@code distinct}, which skips an empty option. */
@NullMarked
class OptionalInputTest {
    private static final List<Optional<Integer>> OPTIONS = List.of(Optional.empty(), Optional.of(1));

    static class Idle<I> extends RoundProcess<I, Integer> {
        @Override
        protected void init(I input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Rest());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Rest extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    static final class OfOptions<V> extends Idle<Optional<V>> {}

    @Test
    void an_option_is_no_value_of_a_type_variable() {
        Protocol<Idle<Optional<Integer>>> protocol = Protocol.of(Idle<Optional<Integer>>::new);

        assertThatThrownBy(() -> Lockstep.start(protocol, OPTIONS))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the input of p0, -, gives I an Optional, which proofs for any I do not cover; wrap it in"
                        + " a record, or verify and run a subclass that names the type");
        assertThatThrownBy(() -> protocol.requireGiven(OPTIONS)).hasMessageContaining("gives I an Optional");
    }

    @Test
    void an_option_that_the_class_names_is_taken_unless_it_holds_another() {
        Protocol<OfOptions<Object>> protocol = Protocol.of(OfOptions<Object>::new);

        assertThat(Lockstep.start(protocol, OPTIONS).n()).isEqualTo(2);
        assertThatThrownBy(() -> Lockstep.start(protocol, List.of(Optional.of(Optional.empty()))))
                .hasMessageContaining("gives V an Optional");
    }
}
