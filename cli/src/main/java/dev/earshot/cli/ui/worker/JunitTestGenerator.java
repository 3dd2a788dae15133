package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.Assumed;
import dev.earshot.specs.Pid;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A run as a JUnit test that passes while the code does what it does in the run. It needs only earshot-specs. */
final class JunitTestGenerator {
    /** A method has at most 64 KiB of bytecode, and a string as many bytes. */
    private static final int LITERALS = 2000;

    private static final int CHARACTERS = 16_000;

    private static final String TEST = """
            class %s {
                @Test
                void %s() throws ClassNotFoundException {
                    Protocol<?> protocol = Protocol.of(
                            Class.forName(%s),
                            Map.ofEntries(%s));
            %s    }
            }
            """;

    /** A test has those whose last word it uses. */
    private static final List<String> IMPORTS = List.of(
            "static dev.earshot.specs.lockstep.Scenario.heard",
            "static org.junit.jupiter.api.Assertions.assertEquals",
            "static org.junit.jupiter.api.Assertions.assertThrows",
            "static org.junit.jupiter.api.Assertions.assertTrue",
            "dev.earshot.specs.Pid",
            "dev.earshot.specs.itf.ItfFile",
            "dev.earshot.specs.lockstep.Lockstep",
            "dev.earshot.specs.lockstep.Protocol",
            "dev.earshot.specs.lockstep.RecordedCoins.Toss",
            "dev.earshot.specs.lockstep.Scenario",
            "dev.earshot.specs.lockstep.Schedule",
            "dev.earshot.specs.lockstep.Trace",
            "dev.earshot.specs.lockstep.Violation",
            "java.util.Map",
            "java.util.Optional",
            "org.junit.jupiter.api.Test");

    private JunitTestGenerator() {}

    static String name(Protocol<?> protocol) {
        return protocol.name() + "RunTest";
    }

    static String of(Protocol<?> protocol, Trace trace) {
        Schedule schedule = trace.schedule();
        String remark = Assumed.broken(protocol, schedule)
                .map(broken -> "// " + quoted(broken + Assumed.CONSEQUENCE) + "\n")
                .orElse("");
        String body = remark + (isPlain(schedule) ? scenario(protocol, trace) : replay(protocol, trace));
        String test = TEST.formatted(
                name(protocol),
                trace.violation()
                        .map(it -> "this_run_breaks_" + it.claim().replaceAll("[^A-Za-z0-9]+", "_"))
                        .orElse("this_run_breaks_no_claim"),
                quoted(protocol.type().getName()),
                joined(
                        List.copyOf(schedule.parameters().entrySet()),
                        each -> "Map.entry(" + quoted(each.getKey()) + ", " + each.getValue() + ")"),
                body.indent(8).replaceAll("(?m)^ +$", ""));
        String home = protocol.type().getPackageName();
        String imports = IMPORTS.stream()
                .filter(each -> test.contains(each.substring(each.lastIndexOf('.') + 1)))
                .map(each -> "import " + each + ";\n")
                .collect(Collectors.joining());
        return (home.isEmpty() ? "" : "package " + home + ";\n\n") + imports + "\n" + test;
    }

    /** The run as a script that its reader can change. */
    private static String scenario(Protocol<?> protocol, Trace trace) {
        Schedule schedule = trace.schedule();
        Optional<String> claim = trace.violation().map(Violation::claim);
        StringBuilder lines = new StringBuilder("Scenario<?> run = Scenario.of(protocol);\n");
        claim.ifPresent(
                it -> lines.append("run.checkOnly(" + (it.equals(Violation.DEFINEDNESS) ? "" : quoted(it)) + ");\n"));
        if (!schedule.coordinators().isEmpty()) {
            lines.append("run.coordinators(" + indices(schedule.coordinators()) + ");\n");
        }
        if (!schedule.coins().isEmpty()) {
            lines.append("run.coins("
                    + joined(
                            schedule.coins(),
                            it -> "new Toss(" + it.round() + ", Pid.of("
                                    + it.process().index() + "), " + it.outcome() + ")")
                    + ");\n");
        }
        lines.append("run.inputs(" + joined(schedule.inputs(), Object::toString) + ");\n");
        List<String> rounds = schedule.rounds().stream()
                .map(sets -> "run.round(" + joined(sets.sets(), set -> "heard(" + indices(set) + ")") + ")")
                .toList();
        int last = rounds.size() - 1;
        rounds.subList(0, last).forEach(round -> lines.append(round + ";\n"));
        return lines
                + claim.map(it -> breaking(rounds.get(last), it))
                        .orElseGet(() -> rounds.get(last) + ";\n\n" + outputs(schedule.execute(protocol)));
    }

    private static String breaking(String round, String claim) {
        return """

                // This passes while the run breaks the claim. For a regression test, which fails
                // until the algorithm is repaired, call run.round directly and rename the method.
                AssertionError broken = assertThrows(AssertionError.class, () ->
                        %s);
                assertTrue(broken.getMessage().startsWith(%s), broken::getMessage);
                """.formatted(round, quoted('"' + claim + '"'));
    }

    private static String outputs(Lockstep<?> end) {
        StringBuilder lines = new StringBuilder();
        for (int p = 0; p < end.n(); p++) {
            Optional<?> output = end.output(Pid.of(p));
            if (output.isEmpty()) {
                lines.append("run.assertNoOutput(" + p + ");\n");
            } else if (isLiteral(output.get())) {
                lines.append("run.assertOutput(" + p + ", " + output.get() + ");\n");
            } else {
                lines.append("assertEquals(" + optional(quoted(output.get().toString())) + ", run.output(" + p
                        + ").map(Object::toString), run::toString);\n");
            }
        }
        return lines.toString();
    }

    /** The run as the text of its file, which can hold any value. */
    private static String replay(Protocol<?> protocol, Trace trace) {
        StringBuilder lines = new StringBuilder(
                "Schedule schedule = " + recorded(ItfWriter.write(protocol, trace.schedule())) + ";\n\n");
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
        return lines.toString();
    }

    private static String optional(String literal) {
        return literal.isEmpty() ? "Optional.empty()" : "Optional.of(" + literal + ")";
    }

    /** Whether a scenario can say it. */
    private static boolean isPlain(Schedule schedule) {
        int n = schedule.n();
        int size = n * n * schedule.rounds().size()
                + 4 * schedule.coins().size()
                + schedule.coordinators().size();
        return size <= LITERALS
                && schedule.start().isEmpty()
                && !schedule.rounds().isEmpty()
                && schedule.rounds().stream().allMatch(sets -> sets.altered().isEmpty() && !sets.isObserved())
                && schedule.inputs().stream().allMatch(JunitTestGenerator::isLiteral);
    }

    /** Other values may be of classes that a test cannot see. */
    private static boolean isLiteral(Object value) {
        return value instanceof Integer || value instanceof Boolean;
    }

    private static String indices(Iterable<Pid> processes) {
        StringJoiner text = new StringJoiner(", ");
        processes.forEach(p -> text.add(Integer.toString(p.index())));
        return text.toString();
    }

    private static String recorded(String itf) {
        List<String> blocks = new ArrayList<>();
        String compact = itf.replaceAll("\n\\s*", " ");
        int step = compact.length() > CHARACTERS ? CHARACTERS : 80;
        for (int from = 0; from < compact.length(); from += step) {
            blocks.add("\n" + " ".repeat(8) + quoted(compact.substring(from, Math.min(compact.length(), from + step))));
        }
        return "ItfFile.parse(\"the run\", String.join(\"\"," + String.join(",", blocks)
                + "))\n        .decode(protocol)\n        .schedule()";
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
