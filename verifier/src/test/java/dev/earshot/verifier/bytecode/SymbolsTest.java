package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.validation.Validator;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each part of the state has a symbol of its own, whatever the components of records are called. */
class SymbolsTest {
    private static final long SEED = 5;

    /** Its components are called as what says whether it is there, and as others are called initially. */
    record Odd(boolean set, int v, int v0, int v00, boolean present, int value, int kind, int size) {}

    /** Backwards. */
    record Turned(int v0, int v, boolean set, Optional<Boolean> value) {}

    sealed interface Any {}

    record kind(boolean set, int kind) implements Any {}

    record set(int kind) implements Any {}

    static final class Called extends RoundProcess<Integer, Integer> {
        Odd r = new Odd(false, 1, 2, 3, false, 4, 5, 6);
        Turned r0;
        Optional<Odd> option = Optional.empty();
        Any any;
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
            r = new Odd(true, x, 1, 2, false, 3, 4, 5);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Only extends Round<Odd> {
            @Override
            public void send(Outbox<Odd> out) {
                if (r != null) {
                    out.broadcast(new Odd(!r.set(), r.v0(), r.v(), r.size(), r.set(), r.kind(), r.value(), 1));
                }
            }

            @Override
            public void update(Mailbox<Odd> in) {
                if (in.exists(m -> !m.set() && m.v() > m.v0())) {
                    r = in.any(m -> !m.set() && m.v() > m.v0());
                    r0 = new Turned(r.v(), r.v0(), r.set(), Optional.of(r.present()));
                    any = new kind(r.set(), r.kind());
                } else {
                    option = Optional.ofNullable(r);
                    r = r0 == null
                            ? null
                            : new Odd(r0.set(), r0.v(), r0.v0(), 0, r0.value().isPresent(), 1, 2, 3);
                    any = new set(x);
                }
            }
        }
    }

    @Test
    void every_symbol_of_the_state_has_a_name_of_its_own_at_every_moment() {
        RoundSystem system = Reader.create().read(Protocol.of(Called::new)).orElseThrow();

        assertThat(system.variables().stream()
                        .flatMap(variable -> variable.layout().functions().stream())
                        .flatMap(function -> Arrays.stream(Tense.values()).map(moment -> moment.of(function)))
                        .map(symbol -> symbol.name()))
                .hasSize(3 * 31)
                .doesNotHaveDuplicates();
    }

    @Tag("medium")
    @Test
    void components_of_all_names_are_read_as_they_are() {
        Protocol<Called> protocol = Protocol.of(Called::new);

        Validator.validate(protocol, Reader.create().read(protocol).read().orElseThrow(), SEED, 200);
    }
}
