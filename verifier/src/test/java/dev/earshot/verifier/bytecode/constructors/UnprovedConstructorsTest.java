package dev.earshot.verifier.bytecode.constructors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnprovedConstructorsTest {
    /** Its public methods assign fields, some of them for the algorithm itself. */
    abstract static class Settable extends DecidingProcess<Integer, Integer> {
        boolean eager;
        int x;

        public void setEager(boolean eager) {
            this.eager = eager;
        }

        public void adopt(int value) {
            x = value;
        }

        @Override
        public void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Adopt());
        }

        final class Adopt extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                adopt(eager ? 0 : in.size());
            }
        }
    }

    static final class Tuned extends Settable {
        public boolean isEager() {
            return eager;
        }

        public void hurry() {
            setEager(true);
        }

        @UnprovedConstructor("only for experiments")
        public void slowDown() {
            eager = false;
        }
    }

    private static List<String> found(Class<?> type) {
        return UnprovedConstructors.of(type).stream()
                .map(message -> message.substring("no proof covers the public ".length(), message.indexOf(':')))
                .toList();
    }

    @Test
    void a_second_public_constructor_is_found_with_what_to_do() {
        assertThat(UnprovedConstructors.of(Variants.TwoModes.class))
                .containsExactly("no proof covers the public constructor TwoModes(boolean): the verdicts are about"
                        + " TwoModes(), and this one may make a process that breaks them. To cover it, turn what it sets"
                        + " into int fields with @Parameter, or make it protected and give each variant a subclass. To"
                        + " except it, mark it @UnprovedConstructor(\"the reason\"), which needs no import");
    }

    @Test
    void so_is_a_public_method_that_assigns_a_field_unless_the_algorithm_calls_it() {
        assertThat(found(Tuned.class)).containsExactly("method Settable.setEager(boolean)", "method Tuned.hurry()");
    }

    @Test
    void hidden_and_inherited_constructors_are_not() {
        assertThat(found(Variants.TwoBodies.class)).isEmpty();
        assertThat(found(Variants.Heir.class)).isEmpty();
    }

    @Test
    void what_only_passes_on_to_the_constructor_for_the_parameters_is_covered() {
        assertThat(found(Variants.Derived.class)).isEmpty();
    }

    @Test
    void factory_methods_and_setters_are_found_and_an_excepted_constructor_is_not() {
        assertThat(found(Variants.Mixed.class))
                .containsExactly("method Mixed.eager(int)", "method Mixed.either(boolean)");
        assertThat(found(Variants.Assigned.class)).containsExactly("method Assigned.eager()");
    }
}
