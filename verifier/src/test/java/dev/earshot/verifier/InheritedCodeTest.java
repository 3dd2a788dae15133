package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What algorithms inherit from the model is read as their own code, and told where they call it. */
class InheritedCodeTest {
    /** The coordinator decides its number and announces it; who hears it follows. */
    static class Follow extends CoordinatedProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        final class Only extends FromCoordinator<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (id() == coord()) {
                    out.broadcast(decided() ? decision() : x);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.has(coord())) {
                    decide(in.from(coord()));
                }
            }
        }
    }

    /** The same with one coordinator for ever. */
    static final class FollowOne extends Follow {
        @Override
        public Pid coord() {
            return rotating(0);
        }
    }

    /** Sends its decision, whether it has one or not. */
    static final class Rash extends CoordinatedProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        final class Only extends ToCoordinator<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.send(coord(), decision());
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    private static <P extends Follow> Verdict agreement(Supplier<P> process) {
        Protocol<P> protocol = Protocol.of(process, spec -> {
            spec.invariant(
                    "a decision is what the first coordinator started with",
                    (init, now) -> now.forAll(
                            p -> init.at(p).x == p.x && (!p.decided() || p.decided(now.at(p.rotating(0)).x))));
            spec.property("agreement", Consensus.agreement());
        });
        return ToyBudget.verifier().verify(protocol).claims().stream()
                .filter(it -> it.name().equals("agreement"))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Tag("medium")
    @Test
    void the_method_that_runs_is_the_one_that_is_read() {
        assertThat(agreement(FollowOne::new)).isInstanceOf(Verdict.Proved.class);
        assertThat(agreement(Follow::new)).isInstanceOf(Verdict.Refuted.class);
    }

    @Tag("medium")
    @Test
    void what_is_not_defined_in_inherited_code_is_told_at_the_line_that_calls_it() {
        Protocol<Rash> protocol = Protocol.of(Rash::new, spec -> spec.invariant("0 <= phase", g -> g.phase() >= 0));

        Report report = ToyBudget.verifier().verify(protocol);

        assertThat(report.claims())
                .filteredOn(it -> it.kind().equals("definedness"))
                .singleElement()
                .satisfies(it -> assertThat(it.obligations())
                        .filteredOn(each -> !each.verdict().isGood())
                        .singleElement()
                        .extracting(Report.ObligationReport::name)
                        .asString()
                        .matches(
                                "Only is defined at InheritedCodeTest.java:[0-9]+: the option is present where get\\(\\)"
                                        + " is called, in decision\\(\\)"));
    }

    /** Decides what it starts with. */
    abstract static class Stubborn<V> extends DecidingProcess<V, V> {
        V x;

        @Override
        protected void init(V input) {
            x = input;
        }

        class Only extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<V> in) {
                decide(x);
            }
        }
    }

    /** Extends the round, and decides nothing. */
    static final class Silent<V> extends Stubborn<V> {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Nothing());
        }

        final class Nothing extends Only {
            @Override
            public void update(Mailbox<V> in) {}
        }
    }

    @Test
    void a_round_may_extend_another_round_of_a_generic_algorithm() {
        Protocol<Silent<Integer>> protocol =
                Protocol.of(Silent::new, spec -> spec.invariant("nobody decides", g -> g.none(p -> p.decided())));

        assertThat(ToyBudget.verifier().verify(protocol).claims())
                .filteredOn(it -> it.name().equals("nobody decides"))
                .singleElement()
                .satisfies(it -> assertThat(it.verdict()).isInstanceOf(Verdict.Proved.class));
    }
}
