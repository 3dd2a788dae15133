package dev.earshot.cli.run;

import dev.earshot.cli.console.Console;
import dev.earshot.specs.lockstep.Protocol;
import org.jspecify.annotations.NullMarked;

/** Says so if the runs of a command had told results on which a claim could not be checked. */
@NullMarked
final class ToldResultsGap {
    private ToldResultsGap() {}

    /** Call this once the runs have ended. */
    static void note(Console console, Protocol<?> protocol) {
        protocol.telling()
                .results()
                .gap()
                .filter(any -> protocol.telling().mayHappen())
                .ifPresent(gap -> console.err().println("note: " + gap));
    }
}
