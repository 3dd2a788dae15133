package dev.earshot.protocols.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.Golden;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DynamicMembershipTest {
    private static Protocol<DynamicMembership> protocol(int views) {
        return Protocol.of(() -> new DynamicMembership(views));
    }

    /** The views of p2 among five, after a phase for each of these sets of processes that are heard. */
    private static String installed(long... heard) {
        var run = Lockstep.start(protocol(4), Collections.nCopies(5, true));
        for (long bits : heard) {
            Collections.nCopies(3, HeardOfSets.same(5, PidSet.ofBits(bits))).forEach(run::step);
        }
        return run.now().processes().get(2).installed.toString();
    }

    @Test
    void two_of_five_go_on_once_the_group_has_shrunk() {
        assertThat(installed(0b00111, 0b00111, 0b00110)).isEqualTo("{0,1,2,3,4}>{0,1,2}>{0,1,2}>{1,2}");
    }

    @Test
    void three_of_five_are_no_quorum_unless_they_are_members() {
        assertThat(installed(0b00111, 0b11010)).isEqualTo("{0,1,2,3,4}>{0,1,2}");
    }

    @Test
    void who_is_heard_again_joins_again() {
        assertThat(installed(0b00111, 0b01111)).isEqualTo("{0,1,2,3,4}>{0,1,2}>{0,1,2,3}");
    }

    @Test
    void no_claim_breaks_in_random_runs() {
        Checks.noClaimBreaksInFewRuns(protocol(4), 5);
    }

    @Tag("heavy")
    @Test
    void no_claim_breaks_in_many_random_runs() {
        Checks.noClaimBreaks(protocol(4), 5);
    }

    /** The page of the algorithm shows what is recorded here. */
    @Test
    @Tag("heavy")
    void no_run_of_three_phases_among_three_breaks_a_claim() {
        Exploration found =
                Explorer.explore(protocol(3), ExplorationOptions.of(3).withRounds(9));

        assertThat(found).isInstanceOf(Exploration.Holds.class);
        Golden.assertExplored("DynamicMembership", "views=3", found);
        assertThat(found.summary().tally().states()).isEqualTo(212_181);
    }
}
