package dev.earshot.verifier.pipeline.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FalseLemmaTest {
    /**
     * Two quorums first fit into a group at n = 16, and take a block each. A process decides only after it has heard exactly
     * one and exactly two greetings, which takes two more blocks. So only a step from any state fails among three.
     */
    static final class Greeter extends DecidingProcess<Boolean, Boolean> {
        boolean x;
        boolean heardOne;
        boolean heardTwo;

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote(), new Greet(), new GreetAgain());
        }

        abstract class Broadcast extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(x);
            }
        }

        final class Vote extends Broadcast {
            @Override
            public void update(Mailbox<Boolean> in) {
                if (heardOne && heardTwo && in.countOf(x) > 3 * n() / 7 + 1) {
                    decide(x);
                }
            }
        }

        final class Greet extends Broadcast {
            @Override
            public void update(Mailbox<Boolean> in) {
                heardOne = in.size() == 1;
            }
        }

        final class GreetAgain extends Broadcast {
            @Override
            public void update(Mailbox<Boolean> in) {
                heardTwo = in.size() == 2;
            }
        }
    }

    private static final class Events implements Progress {
        final List<String> seen = new CopyOnWriteArrayList<>();

        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void inferring() {
            seen.add("inference begins");
        }

        @Override
        public void refuted(String claim, Trace run) {
            seen.add("a run of " + run.schedule().n() + " breaks " + claim);
        }

        @Override
        public void searched() {
            seen.add("inference ends");
        }
    }

    @Test
    @Tag("medium")
    void a_lemma_that_fails_only_in_a_large_group_leads_to_the_run_and_ends_the_inference() {
        Events events = new Events();
        Protocol<Greeter> protocol =
                Protocol.of(Greeter::new, spec -> spec.property("agreement", Consensus.agreement()));

        Report report = new Verifier(Options.usual().validating(10), events, Reader.create())
                .inferring(true)
                .verify(protocol);

        assertThat(events.seen).containsExactly("inference begins", "a run of 16 breaks agreement", "inference ends");
        assertThat(report.claims())
                .filteredOn(claim -> claim.name().equals("agreement"))
                .singleElement()
                .matches(claim -> claim.verdict() instanceof Verdict.Refuted);
    }
}
