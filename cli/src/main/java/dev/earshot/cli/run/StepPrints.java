package dev.earshot.cli.run;

import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.PrintedLines;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.report.diagram.StepRange;
import java.io.PrintStream;
import org.jspecify.annotations.NullMarked;

/** Shows what an algorithm prints or logs in a run, each line beside its round and process. */
@NullMarked
final class StepPrints {
    private StepPrints() {}

    static void show(PrintStream out, Protocol<?> protocol, Schedule schedule) {
        PrintedLines.of(protocol, schedule, line -> out.print(text(line)));
    }

    /** Only the lines of the steps and processes in the window. */
    static void show(PrintStream out, Protocol<?> protocol, Schedule schedule, StepRange window) {
        int before = schedule.start().map(Moment::round).orElse(0);
        PrintedLines.of(protocol, schedule, line -> {
            int step = line.round() - before;
            if (step >= window.firstStep()
                    && step <= window.lastStep()
                    && window.processes().contains(line.process())) {
                out.print(text(line));
            }
        });
    }

    private static String text(PrintedLines.Line line) {
        return "[" + (line.round() == 0 ? "" : "round " + line.round() + ", ") + line.process() + ", " + line.step()
                + "] " + line.text() + "\n";
    }
}
