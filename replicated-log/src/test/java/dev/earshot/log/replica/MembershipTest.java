package dev.earshot.log.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.slot.SlotProtocol;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MembershipTest {
    /** Members of two releases must give the same digests, so these expectations are never edited. */
    @Test
    void refusals_are_answers_and_keep_the_words_of_the_first_release() {
        assertThat(refusal(2, MembershipChange.Kind.WITHHELD, "p1", ""))
                .isEqualTo("this change of p1 would stop the log, because members are down;"
                        + " start or remove those first");
        assertThat(refusal(2, MembershipChange.Kind.REMOVE, "q", ""))
                .isEqualTo("q is not a member; the members are p0, p1");
        assertThat(refusal(2, MembershipChange.Kind.LEAD, "p1", "")).isEqualTo("p1 does not vote, so it cannot lead");
        assertThat(refusal(2, MembershipChange.Kind.VOTER, "q", ""))
                .isEqualTo("a new member needs a name and an address");
        assertThat(refusal(2, MembershipChange.Kind.VOTER, "q".repeat(256), "q:1"))
                .isEqualTo("a name or an address has at most 255 characters");
        assertThat(refusal(LogLimits.MEMBERS, MembershipChange.Kind.VOTER, "q", "q:1"))
                .isEqualTo("a log has at most 64 members; remove one first");
        assertThat(refusal(2, MembershipChange.Kind.REMOVE, "p0", ""))
                .isEqualTo("p0 is the last voter; add another first");
    }

    /** Of a log in which only p0 votes. */
    private static String refusal(int members, MembershipChange.Kind kind, String name, String address) {
        List<ConfiguredMember> seats = IntStream.range(0, members)
                .mapToObj(i -> new ConfiguredMember(
                        "p" + i, "p:" + i, 1, i == 0 ? ConfiguredMember.Role.VOTER : ConfiguredMember.Role.LEARNER))
                .toList();
        Membership membership = new Membership(SlotProtocol.standard());
        membership.reset(List.of(new Membership.ConfigPeriod(1, new MembershipConfig(seats, "p0", 0))));
        return membership.apply(1, new MembershipChange(kind, name, address)).orElseThrow();
    }
}
