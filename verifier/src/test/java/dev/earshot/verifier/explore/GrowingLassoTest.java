package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.termination.SmallGroups;
import dev.earshot.verifier.explore.termination.TerminationFindings;
import dev.earshot.verifier.explore.termination.Trial;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A loop in which numbers grow is a lasso only if their growth can make no difference any more. */
@Tag("medium")
class GrowingLassoTest {
    /** Counts its rounds twice: from 0, and from a head start at half the speed. */
    abstract static class Counting extends DecidingProcess<Integer, Integer> {
        int fast;
        int slow;
        boolean isOdd;

        @Override
        protected void init(Integer input) {
            slow = 300;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        abstract boolean decides();

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                fast = in.isEmpty() ? 0 : fast + 1;
                slow += isOdd ? 1 : 0;
                isOdd = !isOdd;
                if (decides()) {
                    decide(0);
                }
            }
        }
    }

    static final class AtSixty extends Counting {
        @Override
        boolean decides() {
            return fast == 60;
        }
    }

    static final class AtThousand extends Counting {
        @Override
        boolean decides() {
            return fast == 1000;
        }
    }

    /** Decides after 600 rounds, which no search follows. */
    static final class Overtaking extends Counting {
        @Override
        boolean decides() {
            return fast > slow;
        }
    }

    static final class Dividing extends Counting {
        @Override
        boolean decides() {
            return fast / 50 == 20;
        }
    }

    private static <P extends RoundProcess<?, ?>> boolean blocks(Supplier<P> maker) {
        Protocol<P> protocol = Protocol.of(
                maker,
                spec -> spec.termination("ends")
                        .when(PerRound.complete())
                        .then("all have decided", Consensus.allDecided()));
        TerminationFindings findings =
                new TerminationFindings(protocol.spec().terminations().get(0));
        findings.search(protocol, SmallGroups.options(1, 20, 1, () -> false));
        return findings.diagnosis(new Trial.None()).answer() == TerminationDiagnosis.Answer.BLOCKS;
    }

    /** Counts silent rounds, and compares the count the wrong way. */
    static final class Alone extends DecidingProcess<Integer, Integer> {
        int silent;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wait());
        }

        final class Wait extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                silent = in.isEmpty() ? silent + 1 : 0;
                if (silent < 0) {
                    decide(0);
                }
            }
        }
    }

    @Test
    void a_counter_that_is_only_compared_with_a_small_number_does_not_hide_a_lasso() {
        assertThat(blocks(Alone::new)).isTrue();
    }

    @Test
    void a_counter_that_reaches_its_bound_late_is_no_lasso() {
        assertThat(blocks(AtSixty::new)).isFalse();
        assertThat(blocks(AtThousand::new)).isFalse();
        assertThat(blocks(Dividing::new)).isFalse();
    }

    @Test
    void nor_is_one_that_overtakes_another() {
        assertThat(blocks(Overtaking::new)).isFalse();
    }
}
