package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How drafts with logs and votes are written. A verification also compares the reading with the running code. */
class LogIdiomsTest {
    private static final int CASES = 150;

    /** Sends itself its log with each entry raised to 1, and applies what it has committed. */
    public static final class Applying extends DecidingProcess<Integer, Integer> {
        List<Integer> log = new ArrayList<>();
        List<Integer> applied = new ArrayList<>();
        int commit;

        public Applying() {}

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Offer());
        }

        final class Offer extends Round<List<Integer>> {
            @Override
            public void send(Outbox<List<Integer>> out) {
                out.send(id(), log.stream().map(entry -> Math.max(entry, 1)).toList());
            }

            @Override
            public void update(Mailbox<List<Integer>> in) {
                if (in.has(id())) {
                    log = new ArrayList<>(in.from(id()));
                    for (int i = commit; i < log.size(); i++) {
                        applied.add(log.get(i));
                    }
                    commit = log.size();
                }
                log.add(0);
            }
        }
    }

    /** Sends the largest ballot in which it has voted. */
    public static final class Latest extends DecidingProcess<Integer, Integer> {
        TreeSet<Integer> votes = new TreeSet<>();
        int reported = -1;

        public Latest() {}

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Report());
        }

        final class Report extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (!votes.isEmpty()) {
                    out.broadcast(votes.last());
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.has(id())) {
                    reported = in.from(id());
                }
                votes.add(phase());
            }
        }
    }

    private static Protocol<Applying> applying(int least) {
        return Protocol.of(Applying::new).withClaims(spec -> {
            spec.invariant("committed", g -> g.forAll(p -> p.commit == p.applied.size() && p.commit <= p.log.size()));
            spec.invariant(
                    "raised", g -> g.forAll(p -> IntStream.range(0, p.commit).allMatch(i -> p.log.get(i) >= least)));
            spec.property(
                    "no zero", g -> g.forAll(p -> !p.log.subList(0, p.commit).contains(0)));
        });
    }

    private static Protocol<Latest> latest(int behind) {
        return Protocol.of(Latest::new).withClaims(spec -> {
            spec.invariant("past", g -> g.forAll(p -> p.votes.stream().allMatch(it -> 0 <= it && it < g.phase())));
            spec.invariant("voted", g -> g.forAll(p -> g.phase() == 0 || p.votes.contains(g.phase() - 1)));
            spec.step(
                    "latest",
                    (before, after) -> after.forAll(
                            p -> p.reported == before.at(p).reported || p.reported == before.phase() - behind));
        });
    }

    private static void assertProved(Protocol<?> protocol) {
        assertThat(ToyBudget.verifier(CASES).verify(protocol).claims())
                .isNotEmpty()
                .allSatisfy(
                        claim -> assertThat(claim.verdict()).as(claim.name()).isInstanceOf(Verdict.Proved.class));
    }

    private static void assertRefuted(Protocol<?> protocol, String name) {
        assertThat(ToyBudget.verifier(CASES).verify(protocol).claims())
                .anyMatch(claim -> claim.name().equals(name) && claim.verdict() instanceof Verdict.Refuted);
    }

    @Test
    void the_largest_key_of_a_sender_is_an_operator_of_send() {
        assertThat(Reader.create().read(latest(1)).orElseThrow().rounds().get(0).operatorsOfSend())
                .hasSize(1);
    }

    @Tag("medium")
    @Test
    void the_largest_key_is_what_is_sent() {
        assertProved(latest(1));
    }

    @Tag("heavy")
    @Test
    void no_smaller_key_is_sent() {
        assertRefuted(latest(2), "latest");
    }

    @Tag("heavy")
    @Test
    void mapped_lists_appending_loops_and_prefixes_up_to_a_field_are_proved() {
        assertProved(applying(1));
    }

    @Tag("heavy")
    @Test
    void a_false_claim_about_a_prefix_is_refuted() {
        assertRefuted(applying(2), "raised");
    }
}
