package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.slots.Slots;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SlotsTest {
    /** Fills one slot after the other with the least first slot that it hears of. */
    static class Log extends DecidingProcess<Integer, Integer> {
        Slots.Three<Optional<Integer>> log;
        int next = 1;

        @Override
        protected void init(Integer input) {
            log = Slots.Three.of(i -> i == 0 ? Optional.of(input) : Optional.empty());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Append());
        }

        boolean hasRoom() {
            return next < log.size();
        }

        final class Append extends Round<Slots.Three<Optional<Integer>>> {
            @Override
            public void send(Outbox<Slots.Three<Optional<Integer>>> out) {
                out.broadcast(log);
            }

            @Override
            public void update(Mailbox<Slots.Three<Optional<Integer>>> in) {
                if (!in.isEmpty() && hasRoom()) {
                    log = log.with(
                            next, Optional.of(in.min(other -> other.get(0).get())));
                    next++;
                }
            }
        }
    }

    static final class Overfull extends Log {
        @Override
        boolean hasRoom() {
            return next <= log.size();
        }
    }

    @Test
    void slots_are_read_one_by_one() {
        Verdicts.areAsNamed(
                Protocol.of(Log::new, (Spec<Log> spec) -> {
                    spec.invariant(
                            "no gaps",
                            g -> g.forAll(p -> p.next >= 1
                                    && p.log.forAll(i -> p.log.get(i).isPresent() == i < p.next)));
                    spec.step(
                            "slots are written once",
                            (g, h) -> g.forAll(p -> p.log.forAll(i -> i >= p.next
                                    || p.log.get(i).equals(h.at(p).log.get(i)))));
                    spec.property(
                            "false: a slot stays free",
                            g -> g.forAll(p -> p.log.exists(i -> p.log.get(i).isEmpty())));
                    spec.property("false: logs are equal", g -> g.forAll(p -> g.forAll(q -> p.log.equals(q.log))));
                }),
                2);
    }

    @Tag("medium")
    @Test
    void an_index_beyond_the_slots_is_refuted_by_a_run() {
        Protocol<Overfull> overfull = Protocol.of(
                Overfull::new, (Spec<Overfull> spec) -> spec.invariant("begun", g -> g.forAll(p -> p.next >= 1)));

        assertThat(Verdicts.refutation(overfull, Obligations.DEFINEDNESS)
                        .trace()
                        .schedule()
                        .rounds())
                .hasSize(3);
    }
}
