package dev.earshot.verifier.infer.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.Instances;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The usual lemmas come from the rounds, without a search, and their names say all of their conditions. */
@Tag("medium")
class ConjectureGeneratorTest {
    /** Accepts an offer that two thirds repeat, while the first processes lie. */
    static final class Repeated extends DecidingProcess<Integer, Integer> {
        @Parameter("liars")
        final int t;

        int offer;

        Repeated(int t) {
            this.t = t;
        }

        @Override
        protected void init(Integer input) {
            offer = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Repeat());
        }

        final class Repeat extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(offer);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!in.isEmpty() && in.countOf(in.min()) + t >= n()) {
                    decide(in.min());
                }
            }
        }

        static final class Claims implements Specification<Repeated> {
            @Override
            public void specify(Spec<Repeated> spec) {
                spec.constrain("n > 3t", p -> p.t >= 0 && p.n() > 3 * p.t);
                spec.assume(ValueFaults.onlyFirstLie(p -> p.t));
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    /** A chair carries on the newest motion that a majority remembers. A process may remember none. */
    static final class Motions extends CoordinatedProcess<Integer, Integer> {
        record Motion(int sitting, int text) {}

        int wish;
        Optional<Motion> minutes = Optional.empty();
        Integer tabled;

        @Override
        protected void init(Integer input) {
            wish = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Recall(), new Move(), new Second());
        }

        final class Recall extends ToCoordinator<Optional<Motion>> {
            @Override
            public void send(Outbox<Optional<Motion>> out) {
                out.send(coord(), minutes);
            }

            @Override
            public void update(Mailbox<Optional<Motion>> in) {
                tabled = null;
                if (in.isMajority()) {
                    Optional<Motion> newest =
                            in.maxBy(it -> it.isPresent() ? it.get().sitting() : -1);
                    tabled = newest.isPresent() ? newest.get().text() : wish;
                }
            }
        }

        final class Move extends FromCoordinator<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (tabled != null) {
                    out.broadcast(tabled);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.has(coord())) {
                    minutes = Optional.of(new Motion(phase(), in.from(coord())));
                }
            }
        }

        final class Second extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (minutes.isPresent() && minutes.get().sitting() == phase()) {
                    out.broadcast(minutes.get().text());
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.isMajority()) {
                    decide(in.any());
                }
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> List<String> conjectured(Protocol<P> protocol) {
        Prover prover = new Prover(Settings.USUAL);
        Session session = new Session(Reader.create().read(protocol).orElseThrow(), prover);

        InvariantSearch.InferenceResult found = InvariantSearch.run(
                protocol,
                Instances.of(protocol)::among,
                session,
                prover,
                Set.of(),
                InvariantSearch.EFFORT / 6,
                (done, total, task) -> {});

        assertThat(found.ending()).isEqualTo(InvariantSearch.StopReason.PROVED);
        assertThat(found.counterexamples()).isZero();
        return found.invariants().stream().map(it -> it.claim().name()).toList();
    }

    @Test
    void a_threshold_among_liars_gives_a_quorum_of_honest_senders() {
        assertThat(conjectured(Protocol.of(Repeated.class, Map.of("t", 1))))
                .contains("if p.decided, at least n - 2t have position >= p.t and offer = p.decision");
    }

    @Test
    void a_choice_by_the_largest_key_gives_the_lock_and_assignments_give_validity() {
        assertThat(conjectured(Protocol.of(Motions::new, spec -> Consensus.claim(spec, p -> p.wish))))
                .contains(
                        "if p.minutes is set, some process has initial wish = p.minutes.text",
                        "if p.decided, more than n/2 have minutes.sitting > r.minutes.sitting for each r with r.minutes is set and r.minutes.text != p.decision");
    }
}
