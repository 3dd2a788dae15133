package dev.earshot.cli.run;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Debugger;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.runtime.akka.Replay;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.output.ProtocolOutput;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.RecordedLasso;
import dev.earshot.specs.itf.Recording;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.search.LassoCheck;
import dev.earshot.verifier.report.diagram.StepRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Executes a recorded run again, in lock-step or on Akka. */
@picocli.CommandLine.Command(
        name = "replay",
        description = {
            "Execute the run in FILE again, in lock-step rounds or on Akka, and check its claims.",
            "FILE is one that verify, explore, sample or run has written. If the code departs from the recording, the exit code is 2 unless a claim is refuted. A lasso whose loop can repeat forever gives 1. On Akka every process"
                    + " hears just whom it heard, and its states are compared with those of lock-step.",
            "--cut, --add and --hear change the schedule first. They number rounds as the table does, from 1."
        })
public final class ReplayCommand extends Question {
    /** Where a run is executed. */
    enum Place {
        LOCKSTEP,
        AKKA
    }

    @Parameters(index = "0", paramLabel = "FILE", description = "A run, in Informal Trace Format (ITF).")
    Path file;

    @Option(
            names = "--on",
            paramLabel = "PLACE",
            defaultValue = "lockstep",
            converter = PlaceConverter.class,
            description = "Where to execute it: lockstep or akka (default: lockstep).")
    Place place;

    @Option(
            names = "--limit",
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = OptionValues.Span.class,
            description = "When to give up a run on Akka, with exit code 2 (default: 30s).")
    Duration limit;

    @Option(
            names = "--edited",
            description = "The schedule in FILE was edited by hand: execute it, and ignore the recorded states.")
    boolean byHand;

    @Mixin
    ReplayEditOptions edits;

    @Mixin
    ReplayOutputOptions outputs;

    @Parameters(
            index = "1..*",
            paramLabel = "SOURCE",
            description = "The .java files of the run's algorithm, unless it is compiled.")
    List<String> sources = List.of();

    @Mixin
    ClassPathOption classPath;

    @Override
    protected Answer answer(Console console) throws InterruptedException {
        file = Recordings.locate(console, file);
        outputs.check(console, file);
        ItfFile recorded = Recordings.read(console, file);
        try {
            new OptionValues.ProcessCount().convert(Integer.toString(recorded.n()));
        } catch (TypeConversionException e) {
            throw new InputException("'" + file + "' cannot be replayed: " + e.getMessage(), e);
        }
        ClassPath path = classPath.includingSources(console, sources).get(console);
        Class<?> type = path.findRecorded(recorded.protocol())
                .orElseThrow(() -> new InputException(
                        "'" + file + "' is a run of " + recorded.protocol() + ", which is not in the catalogue"
                                + (path.toString().isEmpty() ? "" : " and not on --classpath " + path)
                                + "; name its .java file too, or add its classes to --classpath"));
        Protocol<?> protocol = Protocols.load(type, recorded.parameters(), recorded.n());
        Protocols.noteLeftOut(protocol, console);
        Protocols.checkRuns(protocol, console);
        Recording recording = recorded.decode(protocol, path.loader());
        return replayed(console, protocol, recording, recorded.lasso(recording), recorded.migration(protocol));
    }

    private <P extends RoundProcess<?, ?>> Answer replayed(
            Console console,
            Protocol<P> protocol,
            Recording recording,
            Optional<RecordedLasso> lasso,
            Optional<String> migration)
            throws InterruptedException {
        boolean edited = byHand || edits.any();
        Schedule asked = edits.applied(recording.schedule());
        Schedule schedule = edited ? asked.withoutImpossibleAlterations(protocol) : asked;
        Trace trace = executed(protocol, schedule, recording.violation());
        Optional<Trace> whole = lasso.filter(any -> !byHand).map(it -> it.executed(protocol));
        Optional<String> fromRecord = byHand
                ? Optional.empty()
                : recording.firstDifference(whole.orElseGet(
                        () -> edited ? executed(protocol, recording.schedule(), recording.violation()) : trace));
        Optional<Trace> looping = whole.filter(it -> !edited && it.loop().isPresent());
        Optional<LassoCheck.Result> loop = looping.map(
                it -> LassoCheck.of(protocol, it.schedule(), it.loop().orElseThrow()));
        Optional<LassoCheck.Result> endless = loop.filter(LassoCheck.Result::holds);
        Trace shown = endless.isPresent() ? looping.orElseThrow() : trace;
        StepRange window = outputs.window(shown.schedule());
        outputs.write(console, protocol, shown, window);
        StepPrints.show(prints(console), protocol, shown.schedule(), window);
        Optional<String> onAkka = place == Place.AKKA ? differenceOnAkka(protocol, shown) : Optional.empty();
        Optional<ReplayAnswer.Edit> edit =
                edited ? Optional.of(ReplayAnswer.Edit.of(asked, schedule, trace)) : Optional.empty();
        return new ReplayAnswer<>(
                        protocol,
                        file,
                        place,
                        trace,
                        shown,
                        window,
                        onAkka,
                        fromRecord.or(
                                () -> loop.flatMap(LassoCheck.Result::doubt).map(why -> "the loop is dropped: " + why)),
                        endless,
                        byHand ? Optional.empty() : migration,
                        edit)
                .answer(console.tableWidth());
    }

    private Optional<String> differenceOnAkka(Protocol<?> protocol, Trace trace) throws InterruptedException {
        // the lines of lock-step are shown
        Runnable undo = ProtocolOutput.divertRuns(ProtocolOutput.NOWHERE);
        try {
            return Replay.of(protocol, trace.schedule(), Debugger.lifted(limit)).difference();
        } catch (RefusedException e) {
            throw new InputException("'" + file + "' cannot be replayed on Akka: " + e.getMessage(), e);
        } finally {
            undo.run();
        }
    }

    /**
     * The run as the code does it now, up to the claim that was recorded as broken: others may break before. If that
     * one does not break any more, up to the first that does.
     */
    private static <P extends RoundProcess<?, ?>> Trace executed(
            Protocol<P> protocol, Schedule schedule, Optional<String> broken) {
        return broken.map(claim -> Trace.execute(protocol, schedule, claim))
                .filter(trace -> trace.violation().isPresent())
                .orElseGet(() -> Trace.execute(protocol, schedule));
    }

    /** Where a run is executed again. */
    static final class PlaceConverter implements ITypeConverter<Place> {
        @Override
        public Place convert(String text) {
            for (Place place : Place.values()) {
                if (place.name().toLowerCase(Locale.ROOT).equals(text)) {
                    return place;
                }
            }
            throw new TypeConversionException("'" + text + "' is not an engine; expected lockstep or akka");
        }
    }
}
