package dev.earshot.verifier.variation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GuardWeakeningTest {
    /** Those with the input true say so, and each process notes how many it has heard. */
    static final class Polling extends DecidingProcess<Boolean, Boolean> {
        boolean x;
        boolean most;
        boolean all;

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Poll());
        }

        final class Poll extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (x) {
                    out.broadcast(true);
                }
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                most = in.isMajority();
                all = in.isComplete();
            }
        }

        static final class Claims implements Specification<Polling> {
            @Override
            public void specify(Spec<Polling> spec) {
                spec.invariant("most", g -> g.none(p -> p.most) || 2 * g.count(p -> p.x) > g.n());
                spec.invariant("nearly all", g -> g.none(p -> p.all) || g.count(p -> p.x) >= g.n() - 1);
                spec.property("never", g -> g.none(p -> p.most));
            }
        }
    }

    private static GuardWeakening.Trials weakened(String... claims) {
        return new GuardWeakening(
                        Polling.class,
                        Map.of(),
                        Set.of(claims),
                        ToyBudget.options(50),
                        Reader.create(),
                        InferenceSettings.OFF,
                        ProofStore.inMemory())
                .all(Progress.none());
    }

    @Test
    void each_guard_is_weakened_until_a_run_breaks_a_claim() {
        List<String> told = new ArrayList<>();

        weakened("most", "nearly all")
                .guards()
                .forEach(each -> each.trials()
                        .forEach((edit, trial) -> told.add(each.guard() + " as " + edit + ": " + trial.detail())));

        assertThat(told)
                .containsExactly(
                        "x as true: \"most\" is false, n=1 rounds=1",
                        "in.isMajority() as 2 * in.size() >= n(): \"most\" is false, n=2 rounds=1",
                        "in.isComplete() as in.size() >= n() - 1: PROVED for all n",
                        "in.isComplete() as true: \"nearly all\" is false, n=2 rounds=1");
    }

    @Test
    void what_is_false_as_written_is_blamed_on_no_guard() {
        GuardWeakening.Trials found = weakened("never");

        assertThat(found.asWritten().detail()).isEqualTo("\"never\" is false, n=1 rounds=1");
        assertThat(found.guards()).isEmpty();
    }

    static final class Capped extends DecidingProcess<Boolean, Boolean> {
        static final int LIMIT = cap(3);
        static final StateClaim<Capped> SMALL = g -> g.forAll(p -> p.x <= LIMIT && isNatural(p.x));
        int x;

        static int cap(int v) {
            return v >= 3 ? 2 : v;
        }

        static boolean isNatural(int v) {
            return v >= 0;
        }

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        final class Hear extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (isNatural(in.size())) {
                    x = cap(in.size());
                }
            }
        }

        static final class Claims implements Specification<Capped> {
            @Override
            public void specify(Spec<Capped> spec) {
                spec.invariant("small", SMALL);
            }
        }
    }

    @Tag("medium")
    @Test
    void an_edit_that_is_stricter_or_changes_a_claim_through_a_field_is_marked() {
        GuardWeakening weakening = new GuardWeakening(
                Capped.class,
                Map.of(),
                Set.of("small"),
                ToyBudget.options(20),
                Reader.create(),
                InferenceSettings.OFF,
                ProofStore.inMemory());

        List<GuardWeakening.Tried> guards = weakening.all(Progress.none()).guards();

        assertThat(guards)
                .extracting(GuardWeakening.Tried::stricter)
                .containsExactly(List.of("v > 3", "false"), List.of("v > 0"), List.of());
        assertThat(guards).extracting(GuardWeakening.Tried::isShared).containsExactly(true, true, false);
    }
}
