package dev.earshot.cli.log;

import dev.earshot.cli.console.Table;
import dev.earshot.log.LogStatus;
import dev.earshot.log.ports.MemberHealth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The round trips between the members of a log, and the leader that they suggest. All times are milliseconds. */
final class RoundTripTable {
    /** A nearer leader must save this much, and half of the time. Less may be noise, or is small beside a sync. */
    private static final long LEAST_GAIN = 10;

    /** A voter and its round trip to the farthest member of its nearest majority, which a write waits for. */
    private record Candidate(String member, long millis) {}

    private final LogStatus status;
    private final List<MemberHealth> members;
    private final List<String> voters;

    RoundTripTable(LogStatus status, List<MemberHealth> members) {
        this.status = status;
        this.members = members;
        this.voters = status.members().stream()
                .filter(member -> member.role() == LogStatus.Role.VOTER)
                .map(LogStatus.Member::name)
                .toList();
    }

    /** Empty for a member that does not vote, or has not measured a majority. */
    private Optional<Candidate> candidate(MemberHealth from) {
        if (!voters.contains(from.member())) {
            return Optional.empty();
        }
        return Stream.concat(
                        Stream.of(0L),
                        voters.stream().map(voter -> from.roundTrips().get(voter)))
                .filter(Objects::nonNull)
                .sorted()
                .skip(voters.size() / 2)
                .findFirst()
                .map(millis -> new Candidate(from.member(), millis));
    }

    private Optional<Candidate> leader() {
        return members.stream()
                .filter(it -> status.leader().equals(Optional.of(it.member())))
                .findFirst()
                .flatMap(this::candidate);
    }

    private Optional<Candidate> nearerThan(Candidate leader) {
        return members.stream()
                .filter(it -> it.diskWarning().isEmpty() && isReachable(it.member()))
                .flatMap(it -> candidate(it).stream())
                .min(Comparator.comparingLong(Candidate::millis))
                .filter(best -> leader.millis() - best.millis() >= Math.max(LEAST_GAIN, best.millis()));
    }

    private boolean isReachable(String member) {
        return status.members().stream().anyMatch(it -> it.name().equals(member) && it.reachable());
    }

    /** The voter that should lead, if the leader is much farther from a majority. */
    Optional<String> nearerLeader() {
        return leader().flatMap(this::nearerThan).map(Candidate::member);
    }

    /**
     * The table with a row for each member, and the advice if there is one. It is empty if nothing was measured.
     *
     * @param lead gives the command that makes a member the leader
     */
    String text(UnaryOperator<String> lead) {
        if (members.stream().allMatch(it -> it.roundTrips().isEmpty())) {
            return "";
        }
        List<String> names =
                status.members().stream().map(LogStatus.Member::name).toList();
        List<List<String>> rows = new ArrayList<>();
        rows.add(row("round trip in ms", names.stream(), "majority"));
        for (MemberHealth from : members) {
            rows.add(row(
                    from.member(),
                    names.stream().map(to -> Objects.toString(from.roundTrips().get(to), "-")),
                    candidate(from).map(it -> String.valueOf(it.millis())).orElse("-")));
        }
        return "\n" + Table.of(rows)
                + leader().flatMap(leader -> nearerThan(leader).map(best -> advice(leader, best, lead)))
                        .orElse("");
    }

    private static String advice(Candidate leader, Candidate best, UnaryOperator<String> lead) {
        return "each write waits " + leader.millis() + " ms for a majority to answer " + leader.member()
                + ", and would wait " + best.millis() + " ms with " + best.member() + " as the leader; run: "
                + lead.apply(best.member()) + "\n";
    }

    private static List<String> row(String first, Stream<String> cells, String last) {
        return Stream.concat(Stream.concat(Stream.of(first), cells), Stream.of(last))
                .toList();
    }

    /** An object for each round trip that is measured. */
    List<Map<String, Object>> data() {
        List<Map<String, Object>> trips = new ArrayList<>();
        for (MemberHealth from : members) {
            from.roundTrips().forEach((to, millis) -> {
                Map<String, Object> trip = new LinkedHashMap<>();
                trip.put("from", from.member());
                trip.put("to", to);
                trip.put("millis", millis);
                trips.add(trip);
            });
        }
        return trips;
    }
}
