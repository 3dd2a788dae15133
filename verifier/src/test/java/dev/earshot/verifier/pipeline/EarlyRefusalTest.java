package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class EarlyRefusalTest {
    static final class Root extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide((int) Math.sqrt(n()));
            }
        }
    }

    @Test
    void the_refusals_are_told_once_and_before_any_search_for_runs() {
        List<Object> events = new CopyOnWriteArrayList<>();
        Progress progress = new Progress() {
            @Override
            public void at(int done, int total, String task) {}

            @Override
            public void refused(List<Report.Refusal> refusals) {
                events.add(refusals);
            }

            @Override
            public Optional<Consumer<Attempt>> attempts() {
                return Optional.of(events::add);
            }
        };

        Report report =
                new Verifier(ToyBudget.options(), progress, Reader.create()).verify(Protocol.of(Root::new, spec -> {}));

        assertThat(report.refusals()).isNotEmpty();
        assertThat(events).startsWith(report.refusals()).containsOnlyOnce(report.refusals());
        assertThat(events).last().isInstanceOf(Attempt.class);
    }
}
