package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.Assumed;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A run as a JUnit test that passes while the code does what it does in the run. It needs only earshot-specs. */
final class JunitTestGenerator {
    /** A method has at most 64 KiB of bytecode, and a string as many bytes. */
    private static final int LITERALS = 2000;

    private static final int CHARACTERS = 16_000;

    private static final String TEST = """
            %simport static org.junit.jupiter.api.Assertions.assertEquals;

            %s
            class %s {
                @Test
                void %s() throws ClassNotFoundException {
                    Protocol<?> protocol = Protocol.of(
                            Class.forName(%s), Map.ofEntries(%s));
                    Schedule schedule = %s;

            %s    }
            %s}
            """;

    private static final String HEARD = """

                private static PidSet heard(int... senders) {
                    return PidSet.of(Arrays.stream(senders).mapToObj(Pid::of).toArray(Pid[]::new));
                }
            """;

    private JunitTestGenerator() {}

    static String name(Protocol<?> protocol) {
        return protocol.name() + "RunTest";
    }

    static String of(Protocol<?> protocol, Trace trace) {
        Schedule schedule = trace.schedule();
        boolean plain = isPlain(schedule);
        String home = protocol.type().getPackageName();
        String made = plain ? literal(schedule) : recorded(ItfWriter.write(protocol, schedule));
        Stream<String> imports = Stream.concat(
                Stream.of(
                        "Pid",
                        "lockstep.Lockstep",
                        "lockstep.Protocol",
                        "lockstep.Schedule",
                        "lockstep.Trace",
                        "lockstep.Violation"),
                plain ? Stream.of("HeardOfSets", "PidSet", "lockstep.RecordedCoins.Toss") : Stream.of("itf.ItfFile"));
        String rest = made + checks(protocol, trace) + (plain ? HEARD : "");
        return TEST.formatted(
                home.isEmpty() ? "" : "package " + home + ";\n\n",
                Stream.concat(
                                imports.map(type -> "dev.earshot.specs." + type),
                                Stream.of(
                                        "java.util.Arrays",
                                        "java.util.List",
                                        "java.util.Map",
                                        "java.util.Optional",
                                        "org.junit.jupiter.api.Test"))
                        .filter(type -> (rest + " Protocol Schedule Map Test").contains(type.replaceFirst(".*\\.", "")))
                        .sorted()
                        .map(type -> "import " + type + ";\n")
                        .collect(Collectors.joining()),
                name(protocol),
                trace.violation()
                        .map(it -> "this_run_breaks_" + it.claim().replaceAll("[^A-Za-z0-9]+", "_"))
                        .orElse("this_run_breaks_no_claim"),
                quoted(protocol.type().getName()),
                joined(
                        List.copyOf(schedule.parameters().entrySet()),
                        each -> "Map.entry(" + quoted(each.getKey()) + ", " + each.getValue() + ")"),
                made,
                checks(protocol, trace),
                plain ? HEARD : "");
    }

    private static String checks(Protocol<?> protocol, Trace trace) {
        StringBuilder lines = new StringBuilder();
        Assumed.broken(protocol, trace.schedule())
                .ifPresent(broken -> lines.append("// " + quoted(broken + Assumed.CONSEQUENCE) + "\n"));
        String claim = trace.violation().map(it -> quoted(it.claim())).orElse("");
        lines.append(
                "Trace trace = Trace.execute(protocol, schedule" + (claim.isEmpty() ? "" : ", " + claim) + ");\n\n");
        if (!claim.isEmpty()) {
            lines.append("// This passes while the run breaks the claim. For a regression test, which fails\n");
            lines.append("// until the algorithm is repaired, expect Optional.empty() and rename the method.\n");
        }
        lines.append("assertEquals(" + optional(claim) + ", trace.violation().map(Violation::claim), trace::table);\n");
        if (claim.isEmpty()) {
            Lockstep<?> end = trace.schedule().execute(protocol);
            lines.append("Lockstep<?> end = schedule.execute(protocol);\n");
            for (int p = 0; p < end.n(); p++) {
                String output =
                        end.output(Pid.of(p)).map(it -> quoted(it.toString())).orElse("");
                lines.append("assertEquals(" + optional(output) + ", end.output(Pid.of(" + p
                        + ")).map(Object::toString));\n");
            }
        }
        return lines.toString().indent(8).replaceAll("(?m)^ +$", "");
    }

    private static String optional(String literal) {
        return literal.isEmpty() ? "Optional.empty()" : "Optional.of(" + literal + ")";
    }

    /** Other values may be of classes that a test cannot see. */
    private static boolean isPlain(Schedule schedule) {
        int n = schedule.n();
        int size = n * n * schedule.rounds().size()
                + 4 * schedule.coins().size()
                + schedule.coordinators().size();
        return size <= LITERALS
                && schedule.start().isEmpty()
                && schedule.rounds().stream().allMatch(sets -> sets.altered().isEmpty() && !sets.isObserved())
                && schedule.inputs().stream().allMatch(it -> it instanceof Integer || it instanceof Boolean);
    }

    private static String literal(Schedule schedule) {
        String indent = "\n" + " ".repeat(16);
        return "new Schedule(" + indent + "protocol.type().getName()," + indent + "protocol.parameters()," + indent
                + "List.of(" + joined(schedule.inputs(), Object::toString) + "), // inputs" + indent
                + "List.of(" + joined(schedule.coordinators(), JunitTestGenerator::pid) + "), // coordinators" + indent
                + "List.of("
                + joined(
                        schedule.coins(),
                        it -> "new Toss(" + it.round() + ", " + pid(it.process()) + ", " + it.outcome() + ")")
                + "), // coins" + indent + "List.of("
                + schedule.rounds().stream()
                        .map(sets -> indent + " ".repeat(8) + round(sets))
                        .collect(Collectors.joining(","))
                + "))";
    }

    private static String round(HeardOfSets sets) {
        return "HeardOfSets.of("
                + joined(
                        sets.sets(),
                        set -> "heard(" + set.toString().replaceAll("[{}]", "").replace(",", ", ") + ")")
                + ")";
    }

    private static String pid(Pid pid) {
        return "Pid.of(" + pid.index() + ")";
    }

    private static String recorded(String itf) {
        List<String> blocks = new ArrayList<>();
        String compact = itf.replaceAll("\n\\s*", " ");
        int step = compact.length() > CHARACTERS ? CHARACTERS : 80;
        for (int from = 0; from < compact.length(); from += step) {
            blocks.add(
                    "\n" + " ".repeat(16) + quoted(compact.substring(from, Math.min(compact.length(), from + step))));
        }
        return "ItfFile.parse(\"the run\", String.join(\"\"," + String.join(",", blocks)
                + "))\n                .decode(protocol)\n                .schedule()";
    }

    private static <T> String joined(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(", "));
    }

    /** A literal in ASCII, so that the compiler's encoding does not matter. */
    private static String quoted(String text) {
        StringBuilder literal = new StringBuilder("\"");
        text.chars()
                .forEach(c -> literal.append(
                        c == '"' || c == '\\'
                                ? "\\" + (char) c
                                : c < ' '
                                        ? String.format(Locale.ROOT, "\\%03o", c)
                                        : c > '~'
                                                ? String.format(Locale.ROOT, "\\u%04x", c)
                                                : String.valueOf((char) c)));
        return literal.append('"').toString();
    }
}
