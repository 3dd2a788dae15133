package dev.earshot.log.repair;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.ports.ReplicaStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Why a log does not serve, as one member sees it, and what to do. */
public final class OutageDiagnosis {
    private static final String RECOVER = "stop all members, keep their folders, and run earshot log recover on the one"
            + " for which earshot log check shows the highest slot";

    private OutageDiagnosis() {}

    /**
     * For a member whose folder is a copy.
     *
     * @param request tells the operator how to confirm the copy
     */
    public static String ofCopy(String self, Collection<String> awaited, String request) {
        List<String> peers = awaited.stream().filter(it -> !it.equals(self)).toList();
        return self + " runs on a copy of its folder, and waits for "
                + (peers.isEmpty()
                        ? "its operator: it is the only voter"
                        : names(peers)
                                + " to check that the copy is the latest, which no member with a lost or copied folder can")
                + "; " + request;
    }

    /** For a member that has no log at all, and may found none. */
    public static String ofEmptyFolder(String self) {
        return self
                + " has an empty folder, and waits for a member that has the log; if the log has run, bring its folders back;"
                + " if it is new, start each member once with --first-start, or firstStart(true) in Java";
    }

    /** For a member that has its votes, but not the snapshot before them. */
    public static String ofLostSnapshot(String self, long slot) {
        return self + " needs its snapshot from a member that has reached slot " + slot
                + "; keep the folder and start the others; if none has it, use earshot log recover on another member, or earshot log restore";
    }

    /** For a member without any state. */
    public static String ofBlank(String self, Collection<String> unheard, boolean isFetching, boolean mayFound) {
        if (isFetching) {
            return self + " has an empty folder, and is fetching the log; wait for it";
        } else if (!mayFound) {
            return ofEmptyFolder(self);
        }
        return self + " has no state of the log, and a new log is bootstrapped only by all members; "
                + (unheard.isEmpty()
                        ? "check in their output whether they have opened it with the same list, or wait for a snapshot"
                        : "start " + names(unheard));
    }

    /**
     * For any other member; empty if a leader and a majority are up.
     *
     * @param heard the members that send heartbeats
     */
    public static String of(String self, ReplicaStatus position, Collection<String> heard) {
        List<ReplicaStatus.Member> voters = position.members().stream()
                .filter(it -> it.seat().role() == ConfiguredMember.Role.VOTER)
                .toList();
        int majority = voters.size() / 2 + 1;
        List<String> causes = new ArrayList<>();
        List<String> down = new ArrayList<>();
        for (ReplicaStatus.Member voter : voters) {
            String name = voter.seat().name();
            if (!voter.seated()) {
                causes.add(name + " has a new folder, which only a majority can admit");
            } else if (!voter.reachable()) {
                down.add(name);
                causes.add(name
                        + (heard.contains(name) ? " runs but takes no part (see its output)" : " is down or cut off"));
            }
        }
        int up = voters.size() - causes.size();
        if (up >= majority) {
            return position.leader() != null
                    ? ""
                    : self + " reaches a majority, which is choosing a leader;"
                            + " if that lasts, check whether all members reach each other, and whether the algorithm"
                            + " needs a larger quorum";
        }
        return self + " reaches " + up + " of " + voters.size() + " voters, and a leader needs " + majority + ": "
                + String.join("; ", causes) + "\n"
                + (up + down.size() >= majority ? "bring back " + names(down) : "start the members")
                + " with the latest folders; if those are lost, " + RECOVER;
    }

    private static String names(Collection<String> names) {
        return String.join(", ", names);
    }
}
