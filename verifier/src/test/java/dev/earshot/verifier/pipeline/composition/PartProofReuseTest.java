package dev.earshot.verifier.pipeline.composition;

import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.claims;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.text;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.verified;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The proof of a part stands for no obligation that it has not had. */
class PartProofReuseTest {
    /** Its {@code enough} is defined only because of what it enforces. */
    static final class Waiter extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wait());
        }

        final class Wait extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return in.min() > 0;
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(0);
            }
        }

        static final class Claims implements Specification<Waiter> {
            @Override
            public void specify(Spec<Waiter> spec) {
                spec.assume("some", g -> g.forAll(p -> g.heardCount(p) > 0));
                spec.enforce("one", (p, heard) -> heard > 0);
            }
        }
    }

    static final class Waiting extends Sequence<Integer, Integer, Toys.Bit, Waiter> {
        Waiting() {
            super(new Toys.Bit(0, 0), 1, new Waiter());
        }
    }

    /** Its array has a fixed length in the reading of a sequence, and none in its own. */
    static final class Resizer extends DecidingProcess<Integer, Integer> {
        final int later;
        int[] cells = new int[2];

        Resizer(int later) {
            this.later = later;
        }

        @Override
        protected void init(Integer input) {
            cells = new int[input == 0 ? 2 : 3];
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Resize());
        }

        final class Resize extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                if (round() == 50) {
                    cells = new int[later];
                }
            }
        }
    }

    static final class Resizing extends Sequence<Integer, Integer, Toys.Bit, Resizer> {
        Resizing(int later) {
            super(new Toys.Bit(0, 0), 1, new Resizer(later));
        }
    }

    @Tag("medium")
    @Test
    void the_sequence_itself_shows_that_an_array_keeps_its_length() {
        Specification<Resizing> two = spec -> spec.property("two", g -> g.forAll(p -> p.second().cells.length == 2));

        Report report = verified(Protocol.of(() -> new Resizing(3), two));

        assertThat(claims(report, Verdict.Proved.class)).as(text(report)).isEmpty();
        ReportOutcomes.assertProvedFromBothParts(verified(Protocol.of(() -> new Resizing(2), two)));
    }

    @Test
    void a_proof_is_not_used_without_what_its_part_enforces() {
        Protocol<Waiting> whole = Protocol.of(Waiting::new);

        assertThat(obstacle(whole.fixed())).isEmpty();
        assertThat(obstacle(whole.withClaims(spec -> spec.include(whole.spec(), name -> !name.equals("Waiter: one")))))
                .hasValue("one of its premises is left out");
    }

    private static Optional<String> obstacle(Protocol<Waiting> whole) {
        return new SequentialCompositionRule<>(whole, Reader.create().read(whole), SequenceSide.SECOND).obstacle();
    }

    @Test
    void the_termination_of_a_part_cannot_be_extended() {
        assertThatThrownBy(() -> Protocol.of(
                        () -> new Toys.Bits(1, 0),
                        (Spec<Toys.Bits> spec) -> spec.terminations().get(0).then("few", g -> g.n() < 50)))
                .hasMessageStartingWith(
                        "termination \"Binary: ends\" belongs to a part, and is extended at PartProofReuseTest");
    }

    @Test
    void no_part_runs_with_a_parameter_beyond_those_of_its_proof() {
        assertThatThrownBy(() -> Protocol.of(() -> new Toys.Passed(-Limits.PARAMETER)))
                .hasMessageStartingWith("parameter f of Constant is -16777217");
    }
}
