package dev.earshot.log.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.Change;
import dev.earshot.log.data.Config;
import dev.earshot.log.data.Limits;
import dev.earshot.log.data.Seat;
import dev.earshot.log.slot.SlotProtocol;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MembershipTest {
    /** Members of two releases must give the same digests, so these expectations are never edited. */
    @Test
    void refusals_are_answers_and_keep_the_words_of_the_first_release() {
        assertThat(refusal(2, Change.Kind.WITHHELD, "p1", ""))
                .isEqualTo("this change of p1 would stop the log, because members are down;"
                        + " start or remove those first");
        assertThat(refusal(2, Change.Kind.REMOVE, "q", "")).isEqualTo("q is not a member; the members are p0, p1");
        assertThat(refusal(2, Change.Kind.LEAD, "p1", "")).isEqualTo("p1 does not vote, so it cannot lead");
        assertThat(refusal(2, Change.Kind.VOTER, "q", "")).isEqualTo("a new member needs a name and an address");
        assertThat(refusal(2, Change.Kind.VOTER, "q".repeat(256), "q:1"))
                .isEqualTo("a name or an address has at most 255 characters");
        assertThat(refusal(Limits.MEMBERS, Change.Kind.VOTER, "q", "q:1"))
                .isEqualTo("a log has at most 64 members; remove one first");
        assertThat(refusal(2, Change.Kind.REMOVE, "p0", "")).isEqualTo("p0 is the last voter; add another first");
    }

    /** Of a log in which only p0 votes. */
    private static String refusal(int members, Change.Kind kind, String name, String address) {
        List<Seat> seats = IntStream.range(0, members)
                .mapToObj(i -> new Seat("p" + i, "p:" + i, 1, i == 0 ? Seat.Role.VOTER : Seat.Role.LEARNER))
                .toList();
        Membership membership = new Membership(SlotProtocol.standard());
        membership.reset(List.of(new Membership.Era(1, new Config(seats, "p0", 0))));
        return membership.apply(1, new Change(kind, name, address)).orElseThrow();
    }
}
