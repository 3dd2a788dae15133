package dev.earshot.protocols.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RenamingTest {
    private final Protocol<Renaming<Integer>> protocol = Protocol.of(() -> new Renaming<Integer>());

    @Test
    void new_names_are_the_ranks_of_the_old_ones() {
        Lockstep<Renaming<Integer>> run = Lockstep.start(protocol, List.of(70, 10, 30));

        run.step(HeardOfSets.complete(3));

        assertThat(run.now().processes()).extracting(p -> p.decision()).containsExactly(3, 1, 2);
    }

    @Test
    void who_misses_one_keeps_its_name_until_it_hears_all() {
        Lockstep<Renaming<Integer>> run = Lockstep.start(protocol, List.of(70, 10));

        run.step(HeardOfSets.of(PidSet.all(2), PidSet.ofBits(0b10)));
        assertThat(run.now().processes()).extracting(p -> p.decided()).containsExactly(true, false);
        run.step(HeardOfSets.complete(2));

        assertThat(run.now().processes()).extracting(p -> p.decision()).containsExactly(2, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void no_claim_breaks_whatever_is_heard(int n) {
        Checks.noClaimBreaksInFewRuns(protocol, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void no_claim_breaks_whatever_is_heard_in_many_runs(int n) {
        Checks.noClaimBreaks(protocol, n);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void the_invariants_carry_themselves_on_and_imply_the_rest(int n) {
        Checks.invariantsAreInductiveInFewWalks(protocol, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks(int n) {
        Checks.invariantsAreInductive(protocol, n);
    }

    @ParameterizedTest
    @CsvSource({
        "RANK_AMONG_THE_HEARD, 2, no two have one new name",
        "RANK_AMONG_A_MAJORITY, 3, no two have one new name",
        "COUNT_FROM_ZERO, 1, new names are from 1 to n",
        "LARGEST_FIRST, 2, new names are in the order of the old ones"
    })
    void a_flaw_breaks_a_claim(Flaw flaw, int n, String claim) {
        Trace trace = Checks.refuted(Protocol.of(() -> new Broken(flaw)), n, 1, 10_000);

        assertThat(Checks.claim(trace)).isEqualTo(claim);
    }

    enum Flaw {
        /** The rank is that among the names heard. */
        RANK_AMONG_THE_HEARD,
        /** The same, once a majority was heard. */
        RANK_AMONG_A_MAJORITY,
        /** The least name becomes 0. */
        COUNT_FROM_ZERO,
        /** The greatest name becomes 1. */
        LARGEST_FIRST
    }

    /** Renaming with one flaw. */
    static final class Broken extends DecidingProcess<Integer, Integer> {
        final Flaw flaw;

        int old;

        Broken(Flaw flaw) {
            this.flaw = flaw;
        }

        @Override
        protected void init(Integer input) {
            old = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Rank());
        }

        final class Rank extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(old);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                boolean enough = switch (flaw) {
                    case RANK_AMONG_THE_HEARD -> true;
                    case RANK_AMONG_A_MAJORITY -> in.isMajority();
                    default -> in.isComplete();
                };
                if (enough) {
                    int smaller = in.count(other -> flaw == Flaw.LARGEST_FIRST ? other > old : other < old);
                    decide(flaw == Flaw.COUNT_FROM_ZERO ? smaller : 1 + smaller);
                }
            }
        }

        static final class Claims implements Specification<Broken> {
            @Override
            public void specify(Spec<Broken> spec) {
                spec.property(
                        "new names are from 1 to n",
                        g -> g.forAll(p -> !p.decided() || 1 <= p.decision() && p.decision() <= g.n()));
                spec.property(
                        "no two have one new name",
                        g -> g.forAll(p -> g.forAll(q -> p.old == q.old || !p.decided() || !q.decided(p.decision()))));
                spec.property(
                        "new names are in the order of the old ones",
                        g -> g.forAll(p -> g.forAll(
                                q -> !p.decided() || !q.decided() || p.old >= q.old || p.decision() < q.decision())));
            }
        }
    }
}
