package dev.earshot.log.data;

import dev.earshot.runtime.codec.Codec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members and the leader of a slot.
 *
 * @param epoch how often the leader has changed
 */
public record MembershipConfig(List<ConfiguredMember> seats, String leader, long epoch) {
    /** Reads and writes configurations. */
    public static final Codec<MembershipConfig> CODEC = Codec.of(MembershipConfig.class);

    /** Copies the list. */
    public MembershipConfig {
        seats = List.copyOf(seats);
    }

    /** The seat of this name, if there is one. */
    public @Nullable ConfiguredMember seat(String name) {
        for (ConfiguredMember seat : seats) {
            if (seat.name().equals(name)) {
                return seat;
            }
        }
        return null;
    }

    /** The processes p0, p1, … of a slot: the voters in turn, from the leader on. */
    public List<ConfiguredMember> voters() {
        List<ConfiguredMember> voters = new ArrayList<>(seats);
        voters.removeIf(seat -> seat.role() != ConfiguredMember.Role.VOTER);
        Collections.rotate(voters, -voters.indexOf(seat(leader)));
        return voters;
    }

    /** This configuration under the given leader. A change of leader begins a new epoch. */
    public MembershipConfig ledBy(String name) {
        return name.equals(leader) ? this : new MembershipConfig(seats, name, epoch + 1);
    }

    /** The configuration in which the name has this seat, or none. A leader that stops voting hands over to the next. */
    public MembershipConfig with(String name, @Nullable ConfiguredMember seat) {
        List<ConfiguredMember> changed = new ArrayList<>(seats);
        int position = changed.indexOf(seat(name));
        if (seat == null) {
            changed.remove(position);
        } else if (position < 0) {
            changed.add(seat);
        } else {
            changed.set(position, seat);
        }
        boolean leaves = name.equals(leader) && (seat == null || seat.role() != ConfiguredMember.Role.VOTER);
        return new MembershipConfig(changed, leader, epoch)
                .ledBy(leaves ? voters().get(1).name() : leader);
    }
}
