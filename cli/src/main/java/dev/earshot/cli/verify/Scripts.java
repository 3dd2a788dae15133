package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.verifier.prove.smt.Part;
import dev.earshot.verifier.variation.Extract;
import dev.earshot.verifier.variation.Extract.Goal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes obligations as script files, with a manifest that says which scripts must be unsatisfiable. All entries of a
 * list must be shown, but one entry of {@code anyOf} is enough.
 */
final class Scripts {
    /** The version of the manifest's form; it changes when a field changes its meaning or is removed. */
    static final String FORMAT = "earshot-scripts/1";

    private final Console console;
    private final Path folder;
    private final String protocol;
    private final List<Object> manifest = new ArrayList<>();

    Scripts(Console console, Path folder, String protocol) {
        this.console = console;
        this.folder = folder;
        this.protocol = protocol;
    }

    /**
     * Writes the scripts of all obligations, and the manifest.
     *
     * @return the files of each obligation, as in {@code OneThirdRule-03-Vote-keeps-validity-1.smt2}
     * @throws InputException if one cannot be written
     */
    List<List<String>> write(Extract extract) {
        List<List<String>> files = new ArrayList<>();
        try {
            Files.createDirectories(console.resolve(folder));
            for (Goal goal : extract.goals()) {
                files.add(write(goal, extract.ways(goal), files.size() + 1));
            }
            Map<String, Object> whole = new LinkedHashMap<>();
            whole.put("format", FORMAT);
            whole.put("protocol", protocol);
            whole.put("obligations", manifest);
            Files.writeString(
                    OutputKind.MANIFEST.claim(console, folder.resolve(protocol + "-manifest.json")),
                    AnswerFormat.document(whole));
        } catch (IOException e) {
            throw Recordings.unwritable("the scripts", folder, e, "--smt");
        }
        return files;
    }

    private List<String> write(Goal goal, List<Part.Way> ways, int number) throws IOException {
        String start = "%s-%02d-%s".formatted(protocol, number, plain(goal.name()));
        int count = ways.stream().mapToInt(way -> count(way.parts())).sum();
        String form = start + "-%0" + Integer.toString(count).length() + "d.smt2";
        List<String> files = new ArrayList<>();
        Map<String, Object> obligation = new LinkedHashMap<>();
        obligation.put("name", goal.name());
        obligation.put("claim", goal.claim());
        obligation.put("anyOf", ways(ways, form, files));
        manifest.add(obligation);
        return files;
    }

    private List<Object> ways(List<Part.Way> ways, String form, List<String> files) throws IOException {
        List<Object> all = new ArrayList<>();
        for (Part.Way way : ways) {
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("with", way.name());
            data.put("allOf", parts(way.parts(), form, files));
            all.add(data);
        }
        return all;
    }

    private List<Object> parts(List<Part> parts, String form, List<String> files) throws IOException {
        List<Object> all = new ArrayList<>();
        for (Part part : parts) {
            if (part instanceof Part.Script script) {
                String name = form.formatted(files.size() + 1);
                Path file = folder.resolve(name);
                Files.writeString(OutputKind.SCRIPT.claim(console, file), script.text());
                files.add(file.toString());
                all.add(name);
            } else if (part instanceof Part.AnyOf choice) {
                Map<String, Object> data = new LinkedHashMap<>();
                data.put("goal", choice.goal());
                data.put("anyOf", ways(choice.ways(), form, files));
                all.add(data);
            }
        }
        return all;
    }

    private static int count(List<Part> parts) {
        int count = 0;
        for (Part part : parts) {
            count += part instanceof Part.AnyOf choice
                    ? choice.ways().stream().mapToInt(way -> count(way.parts())).sum()
                    : 1;
        }
        return count;
    }

    /** The letters and digits of a name, short enough for any file system. */
    static String plain(String name) {
        String plain = name.replaceAll("[^A-Za-z0-9]+", "-");
        return plain.length() > 80 ? plain.substring(0, 80) : plain;
    }
}
