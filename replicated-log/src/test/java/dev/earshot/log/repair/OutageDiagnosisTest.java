package dev.earshot.log.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.ports.ReplicaStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OutageDiagnosisTest {
    private static final String REST =
            " with the latest folders; if those are lost, stop all members, keep their folders, and run earshot log recover on the one for which earshot log check shows the highest slot";

    private static ReplicaStatus.Member voter(String name, boolean reachable, boolean seated) {
        return new ReplicaStatus.Member(
                new ConfiguredMember(name, name + ":1", 1, ConfiguredMember.Role.VOTER), reachable, 0, seated);
    }

    private static String of(@Nullable String leader, ReplicaStatus.Member p1, ReplicaStatus.Member p2) {
        return OutageDiagnosis.of(
                "p0",
                new ReplicaStatus(leader, 0, 0, 0, 0, 0, List.of(voter("p0", true, true), p1, p2), null),
                List.of("p1"));
    }

    @Test
    void it_names_what_each_missing_voter_lacks() {
        String head = "p0 reaches 1 of 3 voters, and a leader needs 2: ";
        String fresh = " has a new folder, which only a majority can admit";

        assertThat(of(null, voter("p1", false, true), voter("p2", false, true)))
                .isEqualTo(head + "p1 runs but takes no part (see its output); p2 is down or cut off\nbring back p1, p2"
                        + REST);
        assertThat(of(null, voter("p1", true, false), voter("p2", true, false)))
                .isEqualTo(head + "p1" + fresh + "; p2" + fresh + "\nstart the members" + REST);
    }

    @Test
    void it_advises_no_recovery_while_a_majority_is_up() {
        assertThat(of("p0", voter("p1", true, true), voter("p2", false, true))).isEmpty();
        assertThat(of(null, voter("p1", true, true), voter("p2", false, true)))
                .contains("choosing a leader")
                .doesNotContain("recover");
    }
}
