package dev.earshot.verifier.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A refuted definedness points at the line that throws in its run. */
class ThrowingLineTest {
    private static final Place NOWHERE = new Place("", "", 0);

    /** Both operations need a message, and only the second is reached. */
    static class Picking extends RoundProcess<Boolean, Integer> {
        int one = 1;
        int zero;
        int x;

        @Override
        protected void init(Boolean input) {
            zero = 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (one == 5) {
                    x = in.min();
                    one = 0;
                }
                if (zero == 0) {
                    x = in.max();
                }
            }
        }
    }

    static final class Indexing extends Picking {
        @Override
        protected Optional<Integer> output() {
            return Optional.of(List.of(0).get(one));
        }
    }

    static final class Absent extends Picking {
        @Override
        protected Optional<Integer> output() {
            return Map.<Integer, Optional<Integer>>of().get(one);
        }
    }

    @Test
    void of_two_open_operations_the_one_that_throws_is_named() {
        ClaimReport defined = ToyBudget.verifier().verify(Protocol.of(Picking::new)).claims().stream()
                .filter(claim -> claim.kind().equals("definedness"))
                .findFirst()
                .orElseThrow();
        List<ObligationReport> open = Explanation.open(defined);

        assertThat(defined.verdict()).isInstanceOf(Verdict.Refuted.class);
        assertThat(open).hasSize(2);
        assertThat(open.get(0).name()).contains("min(");
        assertThat(RootCauses.where(defined))
                .isEqualTo(new Place(
                        Picking.Only.class.getName(),
                        "ThrowingLineTest.java",
                        open.get(1).where().line()));
    }

    @Test
    void an_output_that_throws_is_named_without_an_obligation() {
        assertThat(ofOutput(Protocol.of(Indexing::new)).className()).isEqualTo(Indexing.class.getName());
    }

    @Test
    void an_output_that_is_null_has_no_line() {
        assertThat(ofOutput(Protocol.of(Absent::new))).isEqualTo(NOWHERE);
    }

    private static Place ofOutput(Protocol<?> protocol) {
        Schedule start = new Schedule(
                protocol.name(), Map.of(), List.of(true), List.of(), List.of(), List.of(), Optional.empty());
        return ThrowingLine.of(Trace.execute(protocol, start, Violation.DEFINEDNESS), NOWHERE)
                .orElseThrow();
    }
}
