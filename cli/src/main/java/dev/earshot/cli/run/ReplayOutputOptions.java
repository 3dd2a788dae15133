package dev.earshot.cli.run;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.console.Recordings;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.report.diagram.RunPage;
import dev.earshot.verifier.report.diagram.RunView;
import dev.earshot.verifier.report.diagram.SpaceTimeSvg;
import dev.earshot.verifier.report.diagram.StepRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code replay} that say which part of the run is shown, and to which files it is written. */
@NullMarked
final class ReplayOutputOptions {
    @Option(
            names = "--picture",
            paramLabel = "FILE",
            description = "Draw the run too, as an SVG picture: a column for each process, an arrow for each message.")
    @Nullable
    Path picture;

    @Option(
            names = "--page",
            paramLabel = "FILE",
            description = "Write the run as one HTML file to step through, with the truth of each claim at each round.")
    @Nullable
    Path page;

    @Option(names = "--save", paramLabel = "FILE", description = "Write the run that was executed, as a trace.")
    @Nullable
    Path save;

    @Option(
            names = "--tagged",
            paramLabel = "FILE",
            description = "Write the run again, with the tags that some values need to have a type in varTypes.")
    @Nullable
    Path tagged;

    @Option(
            names = "--show-rounds",
            paramLabel = "ROUNDS",
            description = "Show only these in the table, the picture and the page, as in 40..60.")
    @Nullable
    String rounds;

    @Option(names = "--show-processes", paramLabel = "PROCESSES", description = "Show only these, as in p0,p7..p9.")
    @Nullable
    String processes;

    /** Refuses files that would overwrite the recording, or each other. */
    void check(Console console, Path recording) {
        List<Path> taken = new ArrayList<>(List.of(recording));
        // a trace may be tagged in place
        Optional.ofNullable(tagged).ifPresent(taken::add);
        for (Path file : Stream.of(picture, page, save).filter(Objects::nonNull).toList()) {
            if (taken.stream().anyMatch(other -> isSame(console.resolve(file), console.resolve(other)))) {
                throw new InputException("'" + file + "' is named twice, and would be overwritten; name another file");
            }
            taken.add(file);
        }
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(
                    one.toAbsolutePath().normalize(), other.toAbsolutePath().normalize());
        } catch (IOException e) {
            // one of them does not exist yet
            return false;
        }
    }

    /** The part that is shown. The first round of a run comes with the state before it. */
    StepRange window(Schedule schedule) {
        ReplayRange.Rounds shown = rounds == null
                ? new ReplayRange.Rounds(0, schedule.rounds().size() - 1)
                : new ReplayRange("--show-rounds " + rounds, schedule).rounds(rounds, "");
        ReplayRange range = new ReplayRange("--show-processes " + processes, schedule);
        PidSet columns = processes == null ? PidSet.all(schedule.n()) : range.processes(processes);
        if (columns.isEmpty()) {
            throw range.refused("name at least one process");
        }
        return new StepRange(shown.first() == 0 ? 0 : shown.first() + 1, shown.last() + 1, columns);
    }

    /** Writes the files; none if one of them cannot be made. */
    void write(Console console, Protocol<?> protocol, Trace trace, StepRange window) {
        record Output(Path file, OutputKind kind, String text) {}
        List<Output> files = new ArrayList<>();
        if (picture != null || page != null) {
            RunView run = RunView.withTruths(trace, List.of());
            try {
                Optional.ofNullable(picture)
                        .ifPresent(file ->
                                files.add(new Output(file, OutputKind.PICTURE, SpaceTimeSvg.file(run, window))));
                Optional.ofNullable(page)
                        .ifPresent(file -> files.add(new Output(file, OutputKind.PAGE, RunPage.html(run, window))));
            } catch (IllegalArgumentException e) {
                throw new InputException(e.getMessage() + "; choose a part with --show-rounds or --show-processes", e);
            }
        }
        if (save != null) {
            files.add(new Output(save, OutputKind.TRACE, ItfWriter.write(protocol, trace)));
        }
        if (tagged != null) {
            files.add(new Output(tagged, OutputKind.TRACE, ItfWriter.writeTagged(protocol, trace)));
        }
        files.forEach(it -> it.kind().claim(console, it.file()));
        files.forEach(it -> Recordings.write(console, it.file(), it.kind(), it.text()));
    }
}
