package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.Screen;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.report.RunStory;
import dev.earshot.verifier.report.diagram.RunTable;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The obligations that a verification has decided so far. If there is a folder, each is written to a file at once, so
 * that it survives however the process ends. They also go to stderr if the process is told to end, with the first
 * refuting run or the advice so far. Callable from any thread.
 */
public final class Decided implements AutoCloseable {
    /** The name of the file. */
    public static final String FILE = "decided.jsonl";

    /** How many open obligations an interruption names. */
    private static final int NAMED = 3;

    private final Console console;
    private final Path folder;
    private final BufferedWriter file;
    /** A line by obligation, as inference decides them again; that of a closed one is empty. */
    private final Map<String, String> lines = new LinkedHashMap<>();

    private final List<ClaimReport> advised = new ArrayList<>();
    /** By claim, the runs that are not on stdout, the first one first. */
    private final Map<String, Trace> runs = new LinkedHashMap<>();

    private Optional<Map.Entry<String, ObligationReport>> notInductive = Optional.empty();
    private boolean isInferring;
    /** The claim whose run is on stdout. */
    private Optional<String> printed = Optional.empty();

    private InferenceCheckpoint inferred;
    private Optional<Supplier<String>> goal = Optional.empty();
    /** The latest open goal, with its step and advice. */
    private Optional<String> openGoal = Optional.empty();
    /** By open obligation, its claim. */
    private final Map<String, String> open = new HashMap<>();

    private String protocol = "";
    /** What an interruption says of the other protocols of the command. */
    private String others = "";

    private IOException failure;
    private boolean isInterrupted;

    /**
     * Begins the file, in place of what was there.
     *
     * @param folder where the operator wants it, or null for none
     * @throws InputException if it cannot be written
     */
    Decided(Console console, Path folder) {
        this.console = console;
        this.folder = folder;
        try {
            this.file = folder == null
                    ? null
                    : Files.newBufferedWriter(OutputKind.DECIDED.claim(console, folder.resolve(FILE)));
        } catch (IOException e) {
            throw Recordings.unwritable("what is decided", folder, e, "--out");
        }
    }

    /**
     * Goes on to the next protocol of the command.
     *
     * @param failures the closing lines of the earlier protocols that have failed
     * @param later the protocols that follow this one
     */
    synchronized void nextProtocol(String failures, List<Protocol<?>> later) {
        others = failures + unverified(later);
        runs.clear();
    }

    /** The lines by which an interruption names these protocols. */
    private static String unverified(List<Protocol<?>> protocols) {
        return protocols.stream()
                .map(each -> "interrupted: " + each.name() + " was not verified\n")
                .collect(Collectors.joining());
    }

    /** A verification of this protocol begins. The runs that one with another seed has found stay. */
    synchronized void begin(Protocol<?> next) {
        protocol = next.name();
        lines.clear();
        open.clear();
        inferred = new InferenceCheckpoint(console, next);
        advised.clear();
        notInductive = Optional.empty();
        isInferring = false;
        printed = Optional.empty();
        openGoal = Optional.empty();
    }

    /** Keeps the run that breaks a claim. */
    synchronized void refuted(String claim, Trace run) {
        if (!printed.equals(Optional.of(claim))) {
            runs.putIfAbsent(claim, run);
        }
    }

    /** The run against this claim is on stdout, so an interruption need not show it. */
    synchronized void printed(String claim) {
        printed = Optional.of(claim);
        runs.remove(claim);
    }

    /** The search for invariants has begun; the advice on claims waits for its end. */
    synchronized void inferring() {
        isInferring = true;
    }

    /** Keeps what the search for invariants works on, if anything. */
    synchronized void resisting(Optional<Supplier<String>> now) {
        goal = now;
    }

    /** Keeps what that search has achieved, and returns the claims that were not closed before. */
    synchronized List<String> closed(List<String> claims, List<String> statements, String lemmaFile) {
        lines.keySet().removeIf(obligation -> open.containsKey(obligation) && claims.contains(open.get(obligation)));
        return inferred.add(claims, statements, lemmaFile);
    }

    /** Keeps an open goal with its step and advice. */
    synchronized void openGoal(String text) {
        openGoal = Optional.of(text);
    }

    /** Forgets the open goal, since a later attempt has proved everything. */
    synchronized void noOpenGoal() {
        openGoal = Optional.empty();
    }

    /** Keeps the advice on an open claim. */
    synchronized void advised(ClaimReport claim) {
        advised.add(claim);
    }

    /** Keeps the verdict on an obligation; that of its claim comes later, and may be another one. */
    synchronized void add(String claim, ObligationReport decided) {
        if (isInterrupted) {
            // what is cancelled comes back as unknown, and was not decided
            return;
        }
        if (!isInferring && notInductive.isEmpty() && decided.verdict() instanceof Verdict.NotInductive) {
            notInductive = Optional.of(Map.entry(claim, decided));
        }
        open.compute(decided.name(), (name, was) -> decided.verdict().isGood() ? null : claim);
        // only the cross-checks make a proof count, so an interruption names no closed obligation
        lines.put(
                decided.name(),
                decided.verdict().isGood()
                        ? ""
                        : "  " + decided.verdict().strength() + "   " + claim + "   " + decided.where() + "\n");
        if (file == null) {
            return;
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("protocol", protocol);
        data.put("claim", claim);
        data.put("obligation", decided.name());
        data.put("where", decided.where().toString());
        data.put("strength", decided.verdict().strength());
        data.put("good", decided.verdict().isGood());
        try {
            file.write(AnswerFormat.line(data));
            file.flush();
        } catch (IOException e) {
            // told at the end: the threads that decide have nobody to tell it to
            failure = failure == null ? e : failure;
        }
    }

    /** Tells what was decided when the process is told to end. */
    synchronized void tell() {
        isInterrupted = true;
        say("interrupted: " + protocol + " has no verdict"
                + printed.map(claim -> " besides the refutation of \"" + claim + '"')
                        .orElse("") + "; " + Words.count(lines.size(), "obligation")
                + " decided"
                + (inferred.claims() == 0 ? "" : ", " + Words.count(inferred.claims(), "claim") + " closed")
                + "\n" + openObligations());
        if (!runs.isEmpty()) {
            say(refutations());
        } else if (printed.isEmpty()) {
            say(isInferring ? adviceOnInference() : advice());
        }
        say(others);
    }

    /** Names each refuted claim, and shows the first run. */
    private String refutations() {
        StringBuilder text = new StringBuilder();
        runs.forEach((claim, run) -> {
            boolean isFirst = text.isEmpty();
            text.append("REFUTED  " + protocol + "." + claim + "\n");
            if (isFirst) {
                text.append(RunStory.of(run)).append(RunTable.of(run));
            }
        });
        return text.toString();
    }

    private void say(String text) {
        console.err().print(Screen.printable(text));
        console.err().flush();
    }

    private String openObligations() {
        List<String> all =
                lines.values().stream().filter(line -> !line.isEmpty()).toList();
        return all.stream().limit(NAMED).collect(Collectors.joining())
                + (all.size() > NAMED ? "  and " + Words.count(all.size() - NAMED, "more open obligation") + "\n" : "");
    }

    private String adviceOnInference() {
        String state = inferred.text()
                + goal.map(it -> "inference stopped with " + it.get() + "\n").orElse("");
        if (openGoal.isPresent()) {
            return state + openGoal.get() + "\n";
        }
        return state
                + notInductive
                        // the lemmas may exclude its state
                        .filter(any -> !inferred.hasLemmas())
                        .map(it -> "without inference "
                                + it.getValue().verdict().strength() + "   " + it.getKey() + "   "
                                + it.getValue().where() + "\n"
                                + RunTable.of(
                                        ((Verdict.NotInductive) it.getValue().verdict()).step())
                                + "  this step may start in an unreachable state, so it need not be a bug\n")
                        .orElse("")
                + "  next: state the algorithm's main invariant, so that less has to be inferred;"
                + " --no-infer explains each open claim\n";
    }

    private String advice() {
        if (advised.isEmpty()) {
            return openGoal.map(text -> text + "\n").orElse("");
        }
        return advised.stream().map(this::advice).collect(Collectors.joining());
    }

    private String advice(ClaimReport claim) {
        Verdict verdict = claim.verdict();
        StringBuilder text = new StringBuilder(
                "so far " + verdict.strength() + "   " + protocol + "." + claim.name() + "   " + claim.where() + "\n");
        String next = "";
        if (verdict instanceof Verdict.NotInductive step) {
            text.append(RunTable.of(step.step()));
            next = step.hint();
        } else if (verdict instanceof Verdict.Unknown unknown) {
            text.append(("why: " + unknown.why()).indent(2));
            next = unknown.hint();
        }
        claim.diagnosis().ifPresent(it -> it.lines().forEach(line -> text.append(line.indent(2))));
        text.append(next.isEmpty() ? "" : ("next: " + next).indent(2));
        claim.diagnosis().ifPresent(it -> it.paste().forEach(code -> text.append(code.indent(4))));
        return text.toString();
    }

    /**
     * Ends the file.
     *
     * @throws InputException if some of it could not be written
     */
    @Override
    public synchronized void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            failure = failure == null ? e : failure;
        }
        if (failure != null) {
            throw Recordings.unwritable("what is decided", folder, failure, "--out");
        }
    }
}
