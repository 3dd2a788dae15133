package dev.earshot.cli.verify;

import dev.earshot.cli.console.Table;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.variation.Sweep;
import dev.earshot.verifier.variation.Sweep.Finding;
import dev.earshot.verifier.variation.Sweep.Point;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sweep as a table, with a column for each value of the last parameter.
 *
 * @param n the number of processes; null for every n
 */
record SweepAnswer(Protocol<?> protocol, Integer n, Set<String> claims, List<Point> points) {
    Answer answer() {
        Map<String, Object> data = new LinkedHashMap<>(Protocols.named(protocol));
        data.remove("parameters");
        data.put("n", n);
        data.put("claims", List.copyOf(claims));
        data.put("points", points.stream().map(SweepAnswer::data).toList());
        Map<String, Object> summary = new LinkedHashMap<>();
        for (Finding finding : Finding.values()) {
            summary.put(
                    word(finding),
                    points.stream().filter(it -> it.finding() == finding).count());
        }
        summary.put("excluded", findings(false).size());
        List<Finding> counting = counting().stream().map(Point::finding).toList();
        Exit exit = counting.contains(Finding.REFUTED)
                ? Exit.REFUTED
                : counting.contains(Finding.UNKNOWN) ? Exit.UNDECIDED : Exit.HOLDS;
        String head = "SWEPT " + protocol.name() + "   " + (n == null ? "every n that the constraints allow" : "n=" + n)
                + ", " + ClaimMessages.names(protocol.spec(), claims);
        return new Answer(exit, head + "\n\n" + table() + "\n" + notes(), data, summary);
    }

    /** The points that the constraints allow, or all if they allow none. */
    List<Point> counting() {
        List<Point> allowed = points.stream().filter(Point::isAllowed).toList();
        return allowed.isEmpty() ? points : allowed;
    }

    private List<Finding> findings(boolean allowed) {
        return points.stream()
                .filter(it -> it.isAllowed() == allowed)
                .map(Point::finding)
                .toList();
    }

    private String table() {
        Set<String> columns = new LinkedHashSet<>(List.of(""));
        Map<String, List<String>> rows = new LinkedHashMap<>();
        for (Point point : points) {
            List<String> values = values(point);
            columns.add(values.get(values.size() - 1));
            String cell = word(point.finding())
                    + point.run()
                            .filter(run -> n == null)
                            .map(run -> " n=" + run.schedule().n())
                            .orElseGet(() -> restriction(point));
            rows.computeIfAbsent(
                            "  " + String.join(" ", values.subList(0, values.size() - 1)),
                            head -> new ArrayList<>(List.of(head)))
                    .add(point.isAllowed() ? cell : "(" + cell + ")");
        }
        return Table.of(Stream.concat(Stream.of(List.copyOf(columns)), rows.values().stream())
                .toList());
    }

    /** For which n the constraints allow what is proved, if not for all. */
    private String restriction(Point point) {
        if (n != null || point.finding() != Finding.PROVED || !point.isAllowed()) {
            return "";
        }
        List<Integer> groups = Sweep.groups(protocol.withParameters(point.parameters()));
        if (groups.isEmpty()) {
            return " for some n";
        }
        int least = groups.get(0);
        int most = groups.get(groups.size() - 1);
        if (groups.size() <= most - least) {
            return " for some n";
        }
        return most < Sweep.LARGEST_GROUP ? " n=" + least + ".." + most : least > 1 ? " n>=" + least : "";
    }

    private String notes() {
        Set<String> notes = new LinkedHashSet<>();
        protocol.spec().assumptions().forEach(each -> notes.add("assumed: " + each.name()));
        for (Point point : points) {
            if (point.finding() == Finding.PROVED || point.finding() == Finding.EXPLORED) {
                notes.add((point.isAllowed() ? word(point.finding()) : "(" + word(point.finding()) + ")") + ": "
                        + point.detail());
            } else if (point.finding() == Finding.UNKNOWN || point.isAllowed() || points.size() == 1) {
                notes.add(String.join(" ", values(point)) + ": " + point.detail());
            }
        }
        List<Finding> excluded = findings(false);
        if (!excluded.isEmpty()) {
            notes.add("in parentheses: excluded by the constraints; " + Collections.frequency(excluded, Finding.REFUTED)
                    + " of " + excluded.size() + " refuted");
        }
        return notes.stream().map(note -> "  " + note + "\n").collect(Collectors.joining())
                + points.get(0)
                        .run()
                        .filter(run -> points.size() == 1)
                        .map(run -> "\n" + run.table())
                        .orElse("");
    }

    static List<String> values(Point point) {
        return point.parameters().entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .toList();
    }

    private static String word(Finding finding) {
        return finding.name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Object> data(Point point) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("parameters", point.parameters());
        data.put("allowed", point.isAllowed());
        data.put("finding", word(point.finding()));
        data.put("detail", point.detail());
        return data;
    }
}
