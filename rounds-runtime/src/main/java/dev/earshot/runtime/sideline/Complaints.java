package dev.earshot.runtime.sideline;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Arrays;

/** Who finds whom late, as far as one member knows, and what follows from that. */
final class Complaints {
    private final PidSet[] byVoter;
    private PidSet accused = PidSet.empty();
    private PidSet sidelined = PidSet.empty();

    Complaints(int n) {
        this.byVoter = new PidSet[n];
        Arrays.fill(byVoter, PidSet.empty());
    }

    /** Replaces the complaints of a member. */
    void set(int voter, PidSet late) {
        if (!late.equals(byVoter[voter])) {
            byVoter[voter] = late;
            count();
        }
    }

    private void count() {
        accused = Arrays.stream(byVoter).reduce(PidSet.empty(), PidSet::or);
        sidelined = PidSet.of(accused.stream()
                .filter(it -> 2 * votesAgainst(it) >= byVoter.length)
                .toArray(Pid[]::new));
    }

    private long votesAgainst(Pid member) {
        return Arrays.stream(byVoter).filter(it -> it.contains(member)).count();
    }

    boolean isEmpty() {
        return accused.isEmpty();
    }

    /** The members of which half the group complains. */
    PidSet sidelined() {
        return sidelined;
    }

    /** The members to which this one passes on its results. */
    PidSet relayedBy(int relay) {
        if (isEmpty()) {
            return PidSet.empty();
        }
        PidSet members = PidSet.empty();
        for (int q = 0; q < byVoter.length; q++) {
            if (needsRelay(q) && relayOf(q) == relay) {
                members = members.with(Pid.of(q));
            }
        }
        return members;
    }

    /** Whether the member complains of the first one that is not sidelined, which coordinates most instances. */
    private boolean needsRelay(int member) {
        int coordinator = 0;
        while (sidelined.contains(coordinator)) {
            coordinator++;
        }
        return byVoter[member].contains(coordinator);
    }

    /** The last other member of which nobody complains, since the first ones coordinate; -1 if there is none. */
    private int relayOf(int member) {
        int relay = byVoter.length - 1;
        while (relay >= 0 && (relay == member || accused.contains(relay))) {
            relay--;
        }
        return relay;
    }
}
