package dev.earshot.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.log.LogStatus;
import dev.earshot.log.LogStatus.Role;
import dev.earshot.log.ports.MemberHealth;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundTripTableTest {
    private static final String[] DISTANT_P0 = {"- 400 410", "400 - 2", "410 3 -"};

    private Optional<String> leader = Optional.of("p0");
    private String learner = "";
    private String unreachable = "";
    private String slow = "";

    /** Each row has the round trips of one member, from p0 on. */
    private RoundTripTable table(String... rows) {
        List<LogStatus.Member> members = new ArrayList<>();
        List<MemberHealth> health = new ArrayList<>();
        for (int p = 0; p < rows.length; p++) {
            String name = "p" + p;
            Role role = name.equals(learner) ? Role.LEARNER : Role.VOTER;
            members.add(new LogStatus.Member(name, "", role, !name.equals(unreachable), OptionalLong.empty()));
            health.add(new MemberHealth(name, name.equals(slow) ? "slow" : "", trips(rows[p].split(" ", -1))));
        }
        return new RoundTripTable(new LogStatus("kv", "p0", leader, 0, 0, 0, 0, 0, members, Optional.empty()), health);
    }

    private static SortedMap<String, Long> trips(String[] cells) {
        SortedMap<String, Long> trips = new TreeMap<>();
        for (int q = 0; q < cells.length; q++) {
            if (!cells[q].equals("-")) {
                trips.put("p" + q, Long.parseLong(cells[q]));
            }
        }
        return trips;
    }

    @Test
    void a_distant_leader_is_shown_with_the_command_that_replaces_it() {
        assertThat(table(DISTANT_P0).text(member -> "lead " + member)).isEqualTo("""

                round trip in ms  p0   p1   p2   majority
                p0                -    400  410  400
                p1                400  -    2    2
                p2                410  3    -    3
                each write waits 400 ms for a majority to answer p0, and would wait 2 ms with p1 as the leader; \
                run: lead p1
                """);
    }

    @Test
    void the_advised_command_keeps_the_options_and_the_exit_code_stays() {
        LogStatusCommand command = new LogStatusCommand();
        command.file = Path.of("group.conf");
        command.log = "orders";
        command.insecure.allowed = true;

        Answer answer = command.withRoundTrips(new Answer(Exit.HOLDS, "", Map.of(), Map.of()), table(DISTANT_P0));

        assertThat(answer.text()).endsWith(" log members group.conf lead p1 --log orders --insecure\n");
        assertThat(answer.exit()).isEqualTo(Exit.HOLDS);
        assertThat(answer.data()).containsEntry("nearerLeader", "p1");
        assertThat((List<?>) answer.data().get("roundTrips"))
                .hasSize(6)
                .first()
                .isEqualTo(Map.of("from", "p0", "to", "p1", "millis", 400L));
    }

    @ParameterizedTest
    @CsvSource({"9, 0, false", "10, 0, true", "79, 40, false", "80, 40, true", "2, 400, false"})
    void a_nearer_leader_saves_half_of_the_time_and_ten_milliseconds(int far, int near, boolean isAdvised) {
        RoundTripTable table = table("- " + far + " " + far, far + " - " + near, far + " " + near + " -");

        assertThat(table.nearerLeader().isPresent()).isEqualTo(isAdvised);
    }

    @Test
    void one_near_peer_is_no_majority_of_five_voters() {
        RoundTripTable table = table("- 1 90 90 90", "1 - 90 90 90", "90 90 - 1 30", "90 90 1 - 20", "90 90 30 20 -");

        assertThat(table.nearerLeader()).contains("p3");
    }

    @Test
    void a_learner_neither_leads_nor_counts_for_a_majority() {
        learner = "p3";

        assertThat(table("- 90 90 1", "90 - 5 1", "90 6 - 1", "1 1 1 -").nearerLeader())
                .contains("p1");
    }

    @Test
    void no_member_is_advised_that_is_unreachable_or_has_a_slow_disk() {
        slow = "p1";
        assertThat(table(DISTANT_P0).nearerLeader()).contains("p2");

        unreachable = "p2";
        assertThat(table(DISTANT_P0).nearerLeader()).isEmpty();
    }

    @Test
    void nothing_is_advised_without_a_leader_that_has_measured_a_majority() {
        assertThat(table("- - -", "400 - 2", "410 3 -").nearerLeader()).isEmpty();

        leader = Optional.empty();
        assertThat(table(DISTANT_P0).nearerLeader()).isEmpty();
    }

    @Test
    void nothing_is_printed_if_nothing_is_measured() {
        assertThat(table("- -", "- -").text(member -> member)).isEmpty();
    }
}
