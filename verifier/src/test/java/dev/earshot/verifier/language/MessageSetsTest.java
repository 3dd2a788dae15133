package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Algorithms that speak of parts of mailboxes and of sets in messages: the right ones are proved, the wrong ones refuted. */
class MessageSetsTest {
    private abstract static class Silent extends RoundProcess<Integer, Integer> {
        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }
    }

    /** Suspects whom it does not hear, and whom all suspect that it hears; or, if hasty, those too that suspect somebody. */
    static final class Detector extends Silent {
        private final boolean hasty;
        PidSet suspected;

        Detector(boolean hasty) {
            this.hasty = hasty;
        }

        @Override
        protected void init(Integer input) {
            suspected = PidSet.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Watch());
        }

        final class Watch extends Round<PidSet> {
            @Override
            public void send(Outbox<PidSet> out) {
                out.broadcast(suspected);
            }

            @Override
            public void update(Mailbox<PidSet> in) {
                Mailbox<PidSet> believed = hasty ? in.where(m -> m.isEmpty()) : in;
                PidSet silent = PidSet.all(n()).minus(believed.senders());
                suspected = in.isEmpty() ? silent : silent.or(in.intersection(m -> m));
            }
        }

        static final class Claims implements Specification<Detector> {
            @Override
            public void specify(Spec<Detector> spec) {
                spec.invariant(
                        "nobody is suspected who was heard by all",
                        g -> g.forAll(p -> g.forAll(q -> !g.alive(q) || !p.suspected.contains(q.id()))));
            }
        }
    }

    /** Everybody passes on whom it knows. */
    static final class Rumour extends Silent {
        private final boolean forgetful;
        PidSet known;

        Rumour(boolean forgetful) {
            this.forgetful = forgetful;
        }

        @Override
        protected void init(Integer input) {
            known = PidSet.of(id());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        final class Tell extends Round<PidSet> {
            @Override
            public void send(Outbox<PidSet> out) {
                out.broadcast(known);
            }

            @Override
            public void update(Mailbox<PidSet> in) {
                known = forgetful ? in.union(m -> m) : known.or(in.union(m -> m));
            }
        }

        static final class Claims implements Specification<Rumour> {
            @Override
            public void specify(Spec<Rumour> spec) {
                spec.invariant("each knows itself", g -> g.forAll(p -> p.known.contains(p.id())));
                spec.step(
                        "what is known is not forgotten",
                        (before, after) -> before.forAll(p -> p.known.isSubsetOf(after.at(p).known)));
                spec.termination("all know all")
                        .when(PerRound.complete())
                        .then("all are known", g -> g.forAll(p -> g.forAll(q -> p.known.contains(q.id()))));
            }
        }
    }

    /** All take the same of what is newest, as the greatest value is taken of several; or of what is not above their own. */
    static final class Newest extends Silent {
        record Stamped(int at, int value) {}

        private final boolean proud;
        int at;
        int value;

        Newest(boolean proud) {
            this.proud = proud;
        }

        @Override
        protected void init(Integer input) {
            at = 0;
            value = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Take());
        }

        final class Take extends Round<Stamped> {
            @Override
            public void send(Outbox<Stamped> out) {
                out.broadcast(new Stamped(at, value));
            }

            @Override
            public void update(Mailbox<Stamped> in) {
                Mailbox<Stamped> heard = proud ? in.where(m -> m.value() <= value) : in;
                if (!heard.isEmpty()) {
                    Stamped newest = heard.where(m -> m.at() > 0).isEmpty()
                            ? heard.where(m -> m.at() <= 0).maxBy(Stamped::value)
                            : heard.maxBy(Stamped::at, Stamped::value);
                    at = newest.at();
                    value = newest.value();
                }
            }
        }

        static final class Claims implements Specification<Newest> {
            @Override
            public void specify(Spec<Newest> spec) {
                spec.assume(PerRound.complete());
                spec.step(
                        "all take the same",
                        (before, after) -> after.forAll(p -> after.forAll(q -> p.value == q.value)));
            }
        }
    }

    private static List<String> verdicts(Protocol<?> protocol) {
        return ToyBudget.verifier(100).verify(protocol).claims().stream()
                .map(claim -> claim.verdict().strength() + " " + claim.name())
                .toList();
    }

    @Test
    void who_is_heard_by_all_is_never_suspected() {
        assertThat(verdicts(Protocol.of(() -> new Detector(false)))).allMatch(it -> it.startsWith("PROVED"));
        assertThat(verdicts(Protocol.of(() -> new Detector(true))))
                .containsExactly("REFUTED n=2 nobody is suspected who was heard by all");
    }

    @Tag("medium")
    @Test
    void who_is_known_stays_known() {
        assertThat(verdicts(Protocol.of(() -> new Rumour(false)))).allMatch(it -> it.startsWith("PROVED"));
        assertThat(verdicts(Protocol.of(() -> new Rumour(true))))
                .contains("REFUTED n=1 each knows itself", "REFUTED n=1 what is known is not forgotten");
    }

    @Tag("medium")
    @Test
    void a_second_key_decides_for_all() {
        assertThat(verdicts(Protocol.of(() -> new Newest(false)))).allMatch(it -> it.startsWith("PROVED"));
        assertThat(verdicts(Protocol.of(() -> new Newest(true)))).contains("REFUTED n=2 all take the same");
    }
}
