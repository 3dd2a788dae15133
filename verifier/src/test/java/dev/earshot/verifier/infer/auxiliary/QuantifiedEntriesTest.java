package dev.earshot.verifier.infer.auxiliary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bounds on the entries of a map are guessed from invariants about several processes. */
@Tag("medium")
class QuantifiedEntriesTest {
    static final class Slots extends Counters.OneRound {
        Map<Integer, Integer> votes = new HashMap<>();
        int next;

        @Override
        void receive(Mailbox<Integer> in) {
            if (votes.containsKey(0)) {
                next = votes.get(0) + 1;
            }
            votes.put(0, in.size());
        }
    }

    /** Only the entry of the process itself stays small. */
    static final class Doubling extends Counters.OneRound {
        PidMap<Integer> waits;

        @Override
        protected void init(Integer input) {
            waits = PidMap.of(n(), q -> 1);
        }

        @Override
        void receive(Mailbox<Integer> in) {
            PidMap<Integer> before = waits;
            waits = PidMap.of(n(), q -> q.equals(id()) ? 1 : 1024 * before.get(q));
        }
    }

    @Test
    void a_key_is_not_taken_for_a_process() {
        Protocol<Slots> protocol = Protocol.of(
                Slots::new,
                spec -> spec.invariant(
                        "no vote is negative",
                        g -> g.forAll(p -> g.forAll(q -> q.votes.keySet().stream()
                                .allMatch(k -> q.votes.get(k) >= 0 && (p.next >= 0 || q.votes.get(k) > 0))))));

        assertThat(ToyBudget.verifier().verify(protocol).claims())
                .filteredOn(claim -> claim.name().equals(Obligations.DEFINEDNESS))
                .singleElement()
                .matches(claim -> !(claim.verdict() instanceof Verdict.Refuted));
    }

    @Test
    void a_bound_on_the_entry_of_one_process_does_not_hide_the_overflow_of_another() {
        Protocol<Doubling> protocol = Protocol.of(
                Doubling::new,
                spec -> spec.invariant(
                        "the own wait is 1",
                        g -> g.forAll(p -> g.forAll(q -> p.waits.get(p.id()) == 1 && q.waits.get(q.id()) == 1))));

        Report report = ToyBudget.verifier().verify(protocol);

        assertThat(report.claims())
                .filteredOn(claim -> claim.name().equals(Obligations.DEFINEDNESS))
                .singleElement()
                .matches(claim -> !claim.verdict().isGood() && !(claim.verdict() instanceof Verdict.Given));
    }
}
