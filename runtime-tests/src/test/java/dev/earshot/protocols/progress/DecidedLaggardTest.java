package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a waiting algorithm, a process that has its result catches up with those that need its messages. */
@NullMarked
class DecidedLaggardTest {
    private static final Protocol<Herald> HERALD = Protocol.of(Herald::new, spec -> {
        spec.assume(PerRound.majority());
        spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());
    });

    /** The first process decides at once, and the others when they hear that. No claim lets it tell its result. */
    static final class Herald extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Announce());
        }

        final class Announce extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(decided());
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (position() == 0 || in.exists(done -> done)) {
                    decide(0);
                }
            }
        }
    }

    /** In the last run, the others learn that p0 is done, and then go on for more rounds than they can repeat. */
    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "p0 | p1 p2@0ms..20s",
                "p0 | p1 p2@0ms..300s",
                "cut(p0 -> all)@0ms..5s + cut(all -> p0)@50ms..300s"
            })
    void the_others_decide_once_it_is_back(String partition) {
        Setting setting = Schedules.setting(HERALD, 3, "partition: " + partition, "limit: 400s");

        assertThat(Schedules.run(setting).isDecided()).isTrue();
    }
}
