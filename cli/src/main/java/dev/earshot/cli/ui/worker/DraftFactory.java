package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.InputTexts;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import dev.earshot.protocols.Catalog;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.Recording;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Makes the first draft of a branch, from an algorithm's name or from a kept run. */
final class DraftFactory {
    /** The first of these that the algorithm allows is the size of a new run, preferably with no parameter 0. */
    private static final List<Integer> SIZES = List.of(3, 4, 5, 6, 7, 2, 1);

    private DraftFactory() {}

    static JsonBuilder protocols(ClassPath classes) {
        return JsonBuilder.of("own", classes.protocols()).and("catalogue", Catalog.names());
    }

    /** One phase in which all hear all. */
    static ScheduleDraft create(ClassPath classes, RequestForm form) {
        Class<?> type = Protocols.find(form.text("protocol"), classes);
        ParameterOption given = new ParameterOption(
                form.has("parameters") ? form.text("parameters").lines().toList() : List.of());
        InputException refusal = null;
        ScheduleDraft first = null;
        for (int n : form.has("n") ? List.of(form.number("n", 1, ScheduleDraft.PROCESSES)) : SIZES) {
            try {
                Protocol<?> protocol = Protocols.make(type, given.orSmallest(type, n), n);
                ScheduleDraft draft = LoadedDraft.draft(
                        protocol,
                        new Schedule(
                                type.getName(),
                                protocol.parameters(),
                                InputTexts.parse(null, protocol, n),
                                List.of(),
                                List.of(),
                                Collections.nCopies(protocol.rounds().size(), HeardOfSets.complete(n))));
                // with f=0, the first lie or crash would break an assumption
                if (!draft.parameters().containsValue(0)) {
                    return draft;
                }
                first = first == null ? draft : first;
            } catch (InputException e) {
                refusal = refusal == null ? e : refusal;
            }
        }
        if (first == null) {
            throw Objects.requireNonNull(refusal);
        }
        return first;
    }

    /** The run in a {@code file}, or in a {@code text} with a {@code name}; the answer says if the code has changed. */
    static Done read(Console console, ClassPath classes, RequestForm form) {
        String name = form.text(form.has("file") ? "file" : "name");
        ItfFile file =
                form.has("file") ? Recordings.read(console, Path.of(name)) : ItfFile.parse(name, form.text("text"));
        ScheduleDraft.requireWithinLimits(file.n(), 0);
        Class<?> type = classes.findRecorded(file.protocol())
                .orElseThrow(
                        () -> new InputException(
                                "'" + name + "' is a run of " + file.protocol()
                                        + ", which is not in the catalogue and not on --classpath; name its .java file too, or add its classes to --classpath"));
        Protocol<?> protocol = Protocols.make(type, file.parameters());
        Recording recording = file.decode(protocol, classes.loader());
        ScheduleDraft draft = LoadedDraft.draft(protocol, recording.schedule());
        Optional<String> difference = difference(protocol, recording);
        if (difference.isPresent()) {
            return new Done(
                    "the code behaves differently from the recording '" + name + "': " + difference.get(),
                    List.of(draft));
        }
        ScheduleDraft opened =
                file.lasso(recording).map(lasso -> draft.withLoop(lasso.loop())).orElse(draft);
        return new Done("", List.of(opened));
    }

    private static Optional<String> difference(Protocol<?> protocol, Recording recording) {
        if (recording.states().isEmpty()) {
            return Optional.empty();
        }
        try {
            return recording.firstDifference(Trace.execute(
                    protocol, recording.schedule(), recording.violation().orElse("")));
        } catch (ProtocolException | IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }
}
