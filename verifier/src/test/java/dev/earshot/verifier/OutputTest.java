package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.classes.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is put out is what the claims speak of, and looking at it changes nothing. */
class OutputTest {
    /** Decides the smallest input once it has heard all, in every round again. */
    abstract static class Toy extends RoundProcess<Integer, Integer> {
        int x;
        boolean decided;
        Optional<Integer> decision = Optional.empty();

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.isComplete()) {
                    x = in.min();
                    decided = true;
                }
            }
        }
    }

    /** Puts out what it decided. */
    static final class Honest extends Toy {
        @Override
        protected Optional<Integer> output() {
            return decided ? Optional.of(x) : Optional.empty();
        }
    }

    /** Puts out its input before it has decided. */
    static final class Hasty extends Toy {
        @Override
        protected Optional<Integer> output() {
            return Optional.of(x);
        }
    }

    /** Puts out what it has decided, and the number of the round. */
    static final class Fickle extends Toy {
        @Override
        protected Optional<Integer> output() {
            return decided ? Optional.of(round()) : Optional.empty();
        }
    }

    /** Puts out what is in an option that may be empty. */
    static final class Careless extends Toy {
        @Override
        protected Optional<Integer> output() {
            return Optional.of(decision.get());
        }
    }

    /** Returns null in place of an option, in groups that no cross-check runs. */
    static final class Absent extends Toy {
        @Override
        protected Optional<Integer> output() {
            return n() > 400 ? null : Optional.empty();
        }
    }

    @Test
    void a_result_that_may_be_null_has_an_obligation() {
        assertThat(Reader.create().read(Protocol.of(Absent::new)).orElseThrow().print())
                .contains("the result is not null");
    }

    /** Puts out a text, which no proof is about. */
    static final class Talking extends RoundProcess<Integer, String> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<String> output() {
            return Optional.of("x is " + x);
        }

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    private static <P extends Toy> void consensus(Spec<P> spec) {
        spec.property("agreement", Consensus.agreement());
    }

    private static <P extends Toy> Verdict verdict(Supplier<P> process, String claim) {
        Protocol<P> protocol = Protocol.of(process, spec -> {
            spec.invariant(
                    "who has decided holds the smallest input",
                    g -> g.none(p -> p.decided)
                            || g.existsValue(p -> p.x, v -> g.forAll(p -> v <= p.x && (!p.decided || p.x == v))));
            Consensus.claim(spec, p -> p.x);
        });
        return ToyBudget.verifier().verify(protocol).claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Tag("medium")
    @Test
    void consensus_is_proved_of_what_is_put_out() {
        assertThat(verdict(Honest::new, "agreement")).isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(Honest::new, "validity")).isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(Honest::new, "irrevocability")).isInstanceOf(Verdict.Proved.class);
    }

    @Tag("medium")
    @Test
    void consensus_is_refuted_where_something_else_is_put_out_than_what_was_agreed_on() {
        assertThat(verdict(Hasty::new, "agreement")).isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(Fickle::new, "validity")).isInstanceOf(Verdict.Refuted.class);
    }

    @Tag("medium")
    @Test
    void irrevocability_is_refuted_where_what_was_put_out_changes() {
        assertThat(verdict(Fickle::new, "irrevocability")).isInstanceOf(Verdict.Refuted.class);
    }

    @Tag("medium")
    @Test
    void a_result_that_may_throw_leaves_nothing_proved() {
        Protocol<Careless> protocol =
                Protocol.of(Careless::new, spec -> spec.invariant("0 <= phase", g -> g.phase() >= 0));

        Report report = ToyBudget.verifier().verify(protocol);

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.claims())
                .filteredOn(it -> it.kind().equals("definedness"))
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.verdict()).isInstanceOf(Verdict.Refuted.class);
                    assertThat(it.obligations())
                            .filteredOn(each -> !each.verdict().isGood())
                            .singleElement()
                            .extracting(Report.ObligationReport::name)
                            .asString()
                            .startsWith("output() is defined at OutputTest.java:");
                });
    }

    @Tag("medium")
    @Test
    void a_result_that_cannot_be_read_leaves_open_whether_it_throws() {
        Report report =
                ToyBudget.verifier().verify(Protocol.of(Talking::new, spec -> spec.property("one", g -> g.n() > 0)));

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(report.claims())
                .extracting(it -> it.verdict().strength())
                .containsExactly("UNKNOWN", "proved, given \"every operation is defined\"");
    }

    @Test
    void a_note_tells_that_no_claim_speaks_of_what_is_put_out() {
        String note = "no claim mentions the output; use Consensus.claim, or p.output() in a claim";

        assertThat(reading(Honest::new, spec -> spec.property("one", g -> g.n() > 0))
                        .notes())
                .containsExactly(note);
        assertThat(reading(Talking::new, spec -> spec.property("one", g -> g.n() > 0))
                        .notes())
                .containsExactly(note);
        assertThat(reading(Honest::new, OutputTest::consensus).notes()).isEmpty();
        assertThat(reading(
                                Honest::new,
                                spec -> spec.property(
                                        "own", g -> g.none(p -> p.output().isPresent() && !p.decided)))
                        .notes())
                .isEmpty();
    }

    private static <P extends RoundProcess<?, ?>> Reading reading(
            Supplier<P> process, dev.earshot.specs.Specification<P> claims) {
        return Reader.create().read(Protocol.of(process, claims));
    }

    private static final AtomicInteger ASKED = new AtomicInteger();
    private static int asked;

    /** Counts how often it is asked. */
    static final class Counting extends Toy {
        @Override
        protected Optional<Integer> output() {
            x = x + 1;
            return Optional.of(x);
        }
    }

    /** Counts in a static field. */
    static final class CountingForAll extends Toy {
        @Override
        protected Optional<Integer> output() {
            asked = x;
            return Optional.of(x);
        }
    }

    /** Counts elsewhere, behind a lambda. */
    static final class CountingElsewhere extends Toy {
        @Override
        protected Optional<Integer> output() {
            return Optional.of(x).map(it -> it + helped());
        }

        private static int helped() {
            return ASKED.incrementAndGet();
        }
    }

    /** Tosses a coin whenever it is asked. */
    static final class Tossing extends Toy {
        @Override
        protected Optional<Integer> output() {
            return Optional.of(coin() ? 0 : 1);
        }
    }

    /** Counts how often a round is asked whether it has heard enough. */
    static final class Impatient extends RoundProcess<Integer, Integer> {
        int asked;

        @Override
        protected void init(Integer input) {
            asked = 0;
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
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return super.enough(in) || ++asked > 3;
            }
        }
    }

    private static String refusal(Supplier<? extends RoundProcess<?, ?>> process) {
        List<Refusal> refusals = Reader.create().read(Protocol.of(process)).refusals();
        assertThat(refusals).hasSize(1);
        return refusals.get(0).message();
    }

    @Test
    void what_is_called_any_number_of_times_may_change_nothing() {
        String rule = "; it may be called any number of times, so it must have no side effects";

        assertThat(refusal(Counting::new)).isEqualTo("output() writes field x" + rule);
        assertThat(refusal(CountingForAll::new)).isEqualTo("output() writes field asked" + rule);
        assertThat(refusal(CountingElsewhere::new))
                .isEqualTo("output() calls AtomicInteger.incrementAndGet, which may have side effects;"
                        + " read only the state and the received messages");
        assertThat(refusal(Tossing::new))
                .isEqualTo("output() tosses a coin" + rule + ": toss it in update and keep the outcome");
        assertThat(refusal(Impatient::new)).isEqualTo("enough() of round Only writes field asked" + rule);
    }

    @Test
    void a_claim_about_the_value_of_a_decision_speaks_of_what_is_put_out() {
        assertThat(notesOf(g -> g.forAll(p -> !p.decided() || p.decision()))).isEmpty();
        assertThat(notesOf(g -> g.none(p -> p.decided(false)))).isEmpty();
        assertThat(notesOf(g -> g.none(p -> p.decided()))).hasSize(1);
    }

    private static List<String> notesOf(StateClaim<Assenting> claim) {
        return Reader.create()
                .read(Protocol.of(Assenting::new, (Spec<Assenting> spec) -> spec.property("it", claim)))
                .notes();
    }

    static final class Assenting extends DecidingProcess<Void, Boolean> {
        @Override
        protected void init(Void input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Assent());
        }

        final class Assent extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                decide(true);
            }
        }
    }
}
