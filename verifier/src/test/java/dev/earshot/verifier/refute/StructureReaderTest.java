package dev.earshot.verifier.refute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.junit.Earshot;
import dev.earshot.verifier.junit.Verification;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class StructureReaderTest {
    private static Verification echo;

    /** Not in the static initialiser: the explorer scans all code that the initialiser of a claim's class reaches. */
    @BeforeAll
    static void verify() {
        echo = Earshot.verify(ToyBudget.verifier()::verify, Echo.class);
    }

    @Test
    void states_of_strings_options_records_and_sets_are_restored_and_executed() {
        echo.assertRefuted("agreement").assertRefuted("nothing is remembered").assertRefuted("nobody knows of itself");
    }

    @Test
    void a_record_that_its_constructor_does_not_make_is_no_counterexample() {
        assertThat(echo.report().claims())
                .filteredOn(claim -> claim.name().equals("ranges are not empty"))
                .extracting(claim -> claim.verdict())
                .containsExactly(new Verdict.Given(List.of("nobody knows of itself"), true));
    }

    /** Counts rounds modulo ten, while coordinators change. */
    static final class Counting extends CoordinatedProcess<Integer, Integer> {
        int count;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(count);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                count = count + 1 > 9 ? 0 : count + 1;
            }
        }
    }

    @Test
    void coordinators_that_no_round_asks_for_are_not_written_into_runs() {
        Protocol<Counting> protocol = Protocol.of(
                Counting::new,
                spec -> spec.step(
                        "coordinators stay",
                        (before, after) ->
                                before.forAll(p -> after.at(p).coord().equals(p.coord()))));

        assertThat(ToyBudget.verifier().verify(protocol).claims())
                .filteredOn(claim -> claim.name().equals("coordinators stay"))
                .singleElement()
                .satisfies(claim -> assertThat(claim.verdict()).isInstanceOf(Verdict.Refuted.class));
    }
}
