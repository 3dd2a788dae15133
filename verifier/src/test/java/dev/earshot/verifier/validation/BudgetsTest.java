package dev.earshot.verifier.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.structure.EvaluationMeter;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.store.ProofStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Self-checks end, say what they left out, and neither fail correct code nor switch themselves off. */
class BudgetsTest {
    enum Work {
        APPEND_MANY,
        APPEND_OTHERS,
        COUNT_PAIRS,
        MOST_FREQUENT,
        IDLE,
        WRONG_IN_LARGE_GROUPS
    }

    static final class Worker extends DecidingProcess<Integer, Integer> {
        record Pair(int phase, int value) {}

        final Work work;
        final List<Integer> log = new ArrayList<>();
        final Set<Pair> pairs = new HashSet<>();
        int x;
        boolean flag;

        Worker(Work work) {
            this.work = work;
        }

        @Override
        protected void init(Integer input) {
            x = Math.floorMod(input, 8);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (work == Work.APPEND_MANY || work == Work.APPEND_OTHERS) {
                    log.addAll(Collections.nCopies(24, 1));
                    log.add(work == Work.APPEND_MANY ? 17 : 16);
                    flag = !log.contains(17);
                    log.clear();
                } else if (work == Work.COUNT_PAIRS) {
                    for (int value : in) {
                        pairs.add(new Pair(phase(), value));
                    }
                    flag = pairs.size() >= 3;
                } else if (work == Work.MOST_FREQUENT) {
                    x = mostFrequent(in);
                } else if (work == Work.WRONG_IN_LARGE_GROUPS && n() > 6) {
                    flag = !flag;
                }
            }

            private int mostFrequent(Mailbox<Integer> in) {
                int[] counts = new int[8];
                for (int value : in) {
                    counts[value]++;
                }
                int best = 0;
                for (int value = 1; value < 8; value++) {
                    best = counts[value] > counts[best] ? value : best;
                }
                return best;
            }
        }
    }

    private static Protocol<Worker> worker(Work work, StateClaim<Worker> claim) {
        return Protocol.of(() -> new Worker(work), spec -> spec.invariant("it", claim));
    }

    private static Protocol<Worker> worker(Work work) {
        return worker(work, g -> g.forAll(p -> 0 <= p.x && p.x < 8));
    }

    private static RoundSystem read(Work work) {
        return Reader.create().read(worker(work)).orElseThrow();
    }

    @Test
    void a_meter_ends_work_at_its_limit_and_inner_work_does_not_count_against_it() {
        EvaluationMeter meter = new EvaluationMeter();

        assertThat(meter.within(10, () -> meter.spend(11))).isFalse();
        assertThat(meter.within(10, () -> {
                    meter.spend(6);
                    assertThat(meter.within(100, () -> meter.spend(101))).isFalse();
                    meter.spend(4);
                }))
                .isTrue();
        assertThat(meter.used()).isEqualTo(122);
    }

    @Tag("medium")
    @Test
    void a_list_that_a_step_makes_long_is_proved() {
        Report report = ToyBudget.verifier(100).verify(worker(Work.APPEND_MANY, g -> g.forAll(p -> !p.flag)));

        assertThat(report.exitCode()).isZero();
    }

    @Tag("heavy")
    @Test
    void more_integers_do_not_excuse_a_misreading() {
        assertThatThrownBy(() -> Validator.validate(worker(Work.APPEND_MANY), read(Work.APPEND_OTHERS), 1, 20))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("field flag");
    }

    @Tag("medium")
    @Test
    void nested_keys_and_nested_counts_are_proved_and_the_gaps_are_told() {
        Report keys = ToyBudget.verifier(100).verify(worker(Work.COUNT_PAIRS));
        Report counts = ToyBudget.verifier(100).verify(worker(Work.MOST_FREQUENT));

        assertThat(List.of(keys, counts))
                .flatMap(Report::claims)
                .extracting(Report.ClaimReport::verdict)
                .hasOnlyElementsOfType(Verdict.Proved.class);
        assertThat(keys.notes()).anyMatch(note -> note.startsWith("the bounded check tried at most four integers"));
        assertThat(keys.notes())
                .anyMatch(note -> note.contains("in part or not at all, since they would cost too much"));
    }

    @Tag("medium")
    @Test
    void a_bounded_check_that_gives_up_is_told_also_from_the_cache() {
        Verifier verifier =
                new Verifier(ToyBudget.options(20), Progress.none(), Reader.create(), ProofStore.inMemory());
        String gap = "the bounded check gave up";

        assertThat(verifier.verify(worker(Work.IDLE)).notes()).noneMatch(note -> note.startsWith(gap));
        assertThat(verifier.verify(worker(Work.COUNT_PAIRS)).notes()).anyMatch(note -> note.startsWith(gap));
        assertThat(verifier.verify(worker(Work.COUNT_PAIRS)).notes()).anyMatch(note -> note.startsWith(gap));
    }

    static final class Describing extends RoundProcess<Integer, String> {
        final List<Integer> log = new ArrayList<>();

        @Override
        protected void init(Integer input) {}

        @Override
        protected Optional<String> output() {
            return Optional.of("has " + log.contains(1));
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Idle());
        }

        final class Idle extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    @Tag("medium")
    @Test
    void an_output_that_is_not_read_has_no_bounded_check_to_tell_of() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(
                        Describing::new, spec -> spec.invariant("it", g -> g.forAll(p -> p.log.isEmpty()))));

        assertThat(report.notes()).noneMatch(note -> note.startsWith("the bounded check"));
    }

    @Tag("heavy")
    @Test
    void a_round_with_few_cases_and_a_stored_list_still_meets_a_large_group() {
        RoundSystem idle = read(Work.IDLE);
        Validator<Worker> validator = new Validator<>(
                worker(Work.WRONG_IN_LARGE_GROUPS),
                ValidationUnit.of(idle, idle).get(0),
                List.of(),
                1);

        assertThatThrownBy(() -> validator.runRandom(5))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("field flag");
    }
}
