package dev.earshot.cli.deploy;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.runtime.journal.JournalReport.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks journals and shows what they hold. */
@NullMarked
@picocli.CommandLine.Command(
        name = "journal",
        description = {
            "Check the journals of members, and show what they hold.",
            "It writes nothing, and members may be running. The exit code is 2 if a journal has a later format or does not fit the classes, and 3 if one is stale, damaged or unreadable."
        })
public final class JournalCommand extends Question {
    private static final String FILE = "journal";

    @Parameters(paramLabel = "FOLDER", description = "The folder of all members, that of one, or a journal's file.")
    Path place = Path.of(FILE);

    @Option(
            names = "--protocol",
            paramLabel = "ALGORITHM",
            description = "The algorithm's class (default: the one with the name in the journal).")
    @Nullable
    String protocol;

    @Option(
            names = "--values",
            paramLabel = "CLASS",
            description = "The class of its values (default: the one with the name in the journal).")
    @Nullable
    String values;

    @Option(names = "--all", description = "List all live instances and results, not only ten of each for a group.")
    boolean all;

    @Mixin
    ClassPathOption classPath = new ClassPathOption();

    @Override
    protected Answer answer(Console console) {
        ClassPath classes = protocol == null ? classPath.get(console) : classPath.get(console, protocol);
        StringJoiner text = new StringJoiner("\n");
        List<Object> data = new ArrayList<>();
        List<Verdict> verdicts = new ArrayList<>();
        int torn = 0;
        for (Path file : files(console.resolve(place))) {
            JournalView view = new JournalView(
                    file, console.resolve(file), new JournalClassFinder(classes, protocol, values), all);
            if (view.lacksBeginning() && !file.endsWith(FILE)) {
                throw new InputException(
                        "'" + file
                                + "' is not a journal; name the group's journal folder, by default 'journal' beside the group file");
            }
            text.add(view.text());
            data.add(view.data());
            verdicts.add(view.verdict());
            torn += view.isTorn() ? 1 : 0;
            if (exit(view.verdict()) == Exit.BAD_INPUT) {
                console.err().println("error: " + view.problem());
            }
        }
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("journals", verdicts.size());
        for (Verdict verdict : Verdict.values()) {
            summary.put(verdict.name().toLowerCase(Locale.ROOT), Collections.frequency(verdicts, verdict));
        }
        summary.put("torn", torn);
        return new Answer(exit(Collections.max(verdicts)), text.toString(), Map.of("journals", data), summary);
    }

    private static Exit exit(Verdict verdict) {
        return switch (verdict) {
            case SOUND -> Exit.HOLDS;
            case MISFIT -> Exit.UNDECIDED;
            case STALE, DAMAGED, UNREADABLE -> Exit.BAD_INPUT;
        };
    }

    /** The journals at this place, at least one, with paths that begin as the user's. */
    private List<Path> files(Path found) {
        if (Files.notExists(found)) {
            throw new InputException("'" + place
                    + "' does not exist; name the group's journal folder, by default 'journal' beside the group file");
        }
        if (!Files.isDirectory(found)) {
            return List.of(place);
        }
        if (Files.isDirectory(found.resolve(FILE))) {
            return ofMembers(found.resolve(FILE), place.resolve(FILE));
        }
        return Files.exists(found.resolve(FILE), LinkOption.NOFOLLOW_LINKS)
                ? List.of(place.resolve(FILE))
                : ofMembers(found, place);
    }

    private static List<Path> ofMembers(Path folder, Path shown) {
        List<Path> files;
        try (Stream<Path> entries = Files.list(folder)) {
            files = entries.filter(it ->
                            Files.isDirectory(it) && !Files.notExists(it.resolve(FILE), LinkOption.NOFOLLOW_LINKS))
                    .map(it -> it.getFileName().toString())
                    .filter(name -> name.matches("p\\d+"))
                    .sorted(Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder()))
                    .map(name -> shown.resolve(name).resolve(FILE))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new InputException("the folder '" + shown + "' cannot be read; run this as the members' user", e);
        }
        if (files.isEmpty()) {
            throw new InputException("'" + shown + "' holds no journal: neither a file journal nor p0/journal,"
                    + " p1/journal, …; a member writes one when it is admitted to its group");
        }
        return files;
    }
}
