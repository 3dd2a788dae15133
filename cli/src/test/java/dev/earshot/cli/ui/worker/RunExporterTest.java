package dev.earshot.cli.ui.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A file holds the run that is shown. */
class RunExporterTest {
    private static final HeardOfSets ALL = HeardOfSets.complete(1);

    /** Counts rounds; from a negative input on, it counts something that no schedule determines. */
    @SuppressWarnings("NullAway.Init") // an Optional that init leaves null
    static final class Counter extends DecidingProcess<Integer, Integer> {
        int count;
        Optional<Integer> unset;

        @Override
        protected void init(Integer input) {
            count = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                count = count >= 0
                        ? count + 1
                        : Integer.parseInt(Thread.currentThread().getName());
            }
        }
    }

    private static final Protocol<Counter> PROTOCOL = Protocol.of(Counter::new, spec -> {
        spec.assume(PerRound.nonEmpty());
        spec.property("not one", g -> g.none(p -> p.count == 1));
        spec.termination("counts")
                .then("some", g -> g.forAll(p -> p.count > 0))
                .then("few", g -> g.forAll(p -> p.count < 2));
    });

    private static LoadedDraft run(int input, HeardOfSets... rounds) {
        Schedule schedule =
                new Schedule(Counter.class.getName(), Map.of(), List.of(input), List.of(), List.of(), List.of(rounds));
        return new LoadedDraft(PROTOCOL, LoadedDraft.draft(PROTOCOL, schedule), step -> {});
    }

    private static LoadedDraft from(LoadedDraft run, int at) {
        return new LoadedDraft(
                PROTOCOL, new DraftEditor(run, RequestForm.parse("edit=detach&at=" + at)).apply(), step -> {});
    }

    private static String saved(LoadedDraft run, String format) {
        return RunExporter.of(run, RequestForm.EMPTY.with("format", format)).toString();
    }

    @Test
    void a_test_asserts_the_termination_that_fails_at_the_end_though_a_claim_broke_before() {
        assertThat(saved(run(0, ALL, ALL), "junit")).contains("this_run_breaks_counts_few");
    }

    @Test
    void the_counterexample_to_a_later_good_round_stays_one() {
        assertThat(saved(from(run(1, ALL, ALL), 1), "junit")).contains("this_run_breaks_few");
    }

    @Test
    void a_test_says_if_its_run_breaks_an_assumption() {
        assertThat(saved(run(0, HeardOfSets.silent(1)), "junit")).contains("round 1 breaks the assumption");
        assertThat(saved(run(0, ALL), "junit")).doesNotContain("assumption");
    }

    @Test
    void an_optional_that_is_null_stays_null_in_an_edited_state() {
        LoadedDraft run = run(0, ALL);

        assertThat(from(run, 1).after(0).values()).isDeepEqualTo(run.after(1).values());
    }

    @Test
    void a_run_that_the_code_does_not_repeat_is_not_saved_as_another() {
        LoadedDraft run = run(-1, ALL);
        String name = Thread.currentThread().getName();
        try {
            Thread.currentThread().setName("7");
            assertThat(saved(run, "itf")).contains("Counter");
            Thread.currentThread().setName("8");

            assertThatThrownBy(() -> saved(run, "itf")).hasMessageContaining("this run cannot be saved for replay");
        } finally {
            Thread.currentThread().setName(name);
        }
    }
}
