package dev.earshot.verifier.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A random case must have no null where the reader knows of none, or the code throws where no run does. */
class NestedNullTest {
    /** Setting every reference of it leaves one null. */
    record OneOfTwo(Long first, Long second) {
        OneOfTwo {
            if (first != null) {
                second = null;
            }
        }
    }

    static final class Keeping extends DecidingProcess<Long, Boolean> {
        OneOfTwo kept;
        Long most;
        boolean hasHeard;
        Long heard;

        @Override
        protected void init(Long input) {
            most = input;
            kept = new OneOfTwo(null, input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Keep());
        }

        final class Keep extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                if (kept.second() > most) {
                    most = kept.second();
                }
                kept = new OneOfTwo(null, most);
                if (hasHeard) {
                    most = Math.max(heard, most);
                }
                if (!in.isEmpty()) {
                    hasHeard = true;
                    heard = most;
                }
            }
        }
    }

    @Tag("medium")
    @Test
    void a_constructor_that_clears_a_reference_is_no_error_of_the_reader() {
        Report report = ToyBudget.verifier(200)
                .verify(Protocol.of(
                        Keeping::new, spec -> spec.invariant("nobody decides", g -> g.none(p -> p.decided()))));

        assertThat(report.exitCode()).isZero();
    }

    @Test
    void such_a_constructor_does_not_cost_the_cases_in_which_another_field_is_null() {
        Protocol<Keeping> protocol = Protocol.of(Keeping::new);

        Validator.Result result =
                Validator.validate(protocol, Reader.create().read(protocol).orElseThrow(), 1, 200);

        assertThat(result.impossible()).isLessThan(20);
    }

    /** Random numbers hardly ever fit it. */
    record Spaced(short low, short middle, short high) {
        Spaced {
            if (middle != low + 1000 || high != middle + 1000) {
                throw new IllegalArgumentException("not evenly spaced");
            }
        }
    }

    static final class Picky extends DecidingProcess<Boolean, Boolean> {
        Spaced kept;

        @Override
        protected void init(Boolean input) {
            kept = new Spaced((short) 7, (short) 1007, (short) 2007);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Stay());
        }

        final class Stay extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {}
        }
    }

    @Test
    void a_note_says_if_most_cases_could_not_be_made() {
        Protocol<Picky> protocol = Protocol.of(Picky::new);

        List<String> notes =
                ToyBudget.verifier(20).validate(protocol, Reader.create().read(protocol));

        assertThat(notes).anyMatch(note -> note.contains(" of 20 random cases were not compared"));
    }
}
