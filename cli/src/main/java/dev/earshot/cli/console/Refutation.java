package dev.earshot.cli.console;

import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.report.ChangingLiars;
import dev.earshot.verifier.report.ClaimQuote;
import dev.earshot.verifier.report.RunStory;
import dev.earshot.verifier.report.diagram.RunTable;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A claim that an executed run refutes, or that a run from an arbitrary state shows not to be inductive.
 *
 * @param trace the run, ending in the violation
 * @param shrunk whether it is the smallest that was found
 */
public record Refutation<P extends RoundProcess<?, ?>>(Protocol<P> protocol, Trace trace, boolean shrunk) {
    private Violation violation() {
        return trace.violation().orElseThrow();
    }

    /** The claim with its protocol, as in {@code OneThirdRule.agreement}. */
    String claim() {
        return protocol.name() + "." + violation().claim();
    }

    /** The default file name for the schedule. */
    public String fileName(String command) {
        return Recordings.fileName(command, protocol.name(), violation().claim());
    }

    /** Whether the run shows that the claim is false; otherwise its starting state may be unreachable. */
    public boolean isFromInitialState() {
        return trace.schedule().start().isEmpty();
    }

    /** What made a synchronous algorithm fail in a run on Akka, if it was no fault of its own; else nothing. */
    public String late() {
        return protocol.spec().synchrony() == Spec.Synchrony.SYNCHRONOUS
                        && trace.schedule().rounds().stream()
                                .allMatch(round -> round.altered().isEmpty())
                        && Assumed.broken(protocol, trace.schedule()).isPresent()
                ? "  late:    a sender had crashed, or its message was lost or missed the timeout, as on a cold JVM or a busy machine; try a longer timeout\n"
                : "";
    }

    /** For a person: the claim, what is false of it, and the run or its end as a table within so many columns. */
    public String text(int tableWidth) {
        return told("", "executed", RunTable.abridged(trace, tableWidth));
    }

    /**
     * The same with the values of the parameters, which the command line of a replay does not show.
     *
     * @param how what was done, as in "executed"
     * @param table the run, or a part of it
     */
    public String textOfReplay(String how, String table) {
        String parameters = protocol.parameters().entrySet().stream()
                .map(it -> " " + it.getKey() + "=" + it.getValue())
                .collect(Collectors.joining());
        return told(parameters, how, table);
    }

    private String told(String parameters, String how, String table) {
        Violation violation = violation();
        String done = violation.isIndeterminate() ? "in a run" : how;
        String place =
                violation.place().isEmpty() ? RunStory.placeOfException(trace).orElse("") : violation.place();
        String outside = Assumed.broken(protocol, trace.schedule())
                .map(broken -> "  note: " + broken + Assumed.CONSEQUENCE + "\n")
                .orElse("");
        return (isFromInitialState() ? "REFUTED  " : "NOT INDUCTIVE  ") + claim() + "   n="
                + trace.schedule().n() + parameters + ", "
                + Words.count(trace.schedule().rounds().size(), "round")
                + (shrunk ? " (shrunk)" : "") + ", " + done + "\n"
                + (isFromInitialState() ? "" : "  the first state may be unreachable\n") + RunStory.of(trace) + "  "
                + violation.falsePart() + (place.isEmpty() ? "" : "   " + place) + "\n" + ClaimQuote.of(trace) + table
                + outside + ChangingLiars.note(trace);
    }

    /** For a program. */
    public Map<String, Object> data() {
        Violation violation = violation();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("claim", violation.claim());
        data.put("at", violation.place().isEmpty() ? null : violation.place());
        data.put("round", violation.round());
        data.put(
                "processes",
                violation.witnesses().stream().map(Object::toString).toList());
        data.put("falsePart", violation.falsePart());
        data.put("shrunk", shrunk);
        data.put("outside", Assumed.broken(protocol, trace.schedule()).orElse(null));
        data.put("table", trace.table().lines().toList());
        return data;
    }

    /** For a program, with the file that the run is kept in. */
    public Map<String, Object> data(Path file) {
        Map<String, Object> data = data();
        data.put("file", file.toString());
        return data;
    }

    /**
     * For a program: the code of a round threw in a run that is not recorded up to there, so there is no more to show.
     */
    public static Map<String, Object> data(ProcessFailure failure) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("claim", Violation.DEFINEDNESS);
        data.put("falsePart", failure.getMessage());
        return data;
    }
}
