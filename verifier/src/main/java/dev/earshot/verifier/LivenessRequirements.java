package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What the good rounds of one proved termination claim need on a stable network. It changes no verdict.
 *
 * @param crashes how many crashes they tolerate, as in {@code fewer than n/2} or {@code none}; absent if no bound is
 *     shown
 * @param claimable the same if {@link dev.earshot.specs.GoodPhases#tolerates} can claim it
 * @param conditions what the live processes must meet, where a number of crashes does not say it all
 * @param from the name of the state in which the good rounds start, if the claim has one
 * @param text all of that as one sentence
 * @param unchecked a sentence for each round whose {@code enough} could not be checked
 * @hidden
 */
@Internal
@NullMarked
public record LivenessRequirements(
        String claim,
        Optional<String> crashes,
        Optional<String> claimable,
        List<String> conditions,
        Optional<String> from,
        String text,
        List<Warning> warnings,
        List<String> unchecked) {
    /** Copies the lists. */
    public LivenessRequirements {
        conditions = List.copyOf(conditions);
        warnings = List.copyOf(warnings);
        unchecked = List.copyOf(unchecked);
    }

    /**
     * That the {@code enough} of a round can close it before it is good.
     *
     * @param where the first line of {@code enough}; that of {@code update} if the round inherits it from Earshot
     * @param n the number of processes in the case that the text shows
     * @hidden
     */
    @Internal
    public record Warning(String claim, String round, Place where, int n, String text) {
        /** What the line of a warning begins with. */
        public static final String PREFIX = "warning: ";

        /** The warning as one line, with its place. */
        public String line() {
            return PREFIX + where + ": " + text;
        }
    }

    /** What this claim of the report needs, if it is a proved termination claim. */
    public static Optional<LivenessRequirements> of(Report report, Report.ClaimReport claim) {
        return report.details().liveness().stream()
                .filter(it -> it.claim.equals(claim.name()))
                .findFirst();
    }

    /** The warnings of all claims of the report. */
    public static List<Warning> warningsOf(Report report) {
        return report.details().liveness().stream()
                .flatMap(it -> it.warnings.stream())
                .toList();
    }

    /** The sentence on crashes, then those on what could not be checked. */
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>(List.of(text));
        remarks.addAll(unchecked);
        return remarks;
    }

    /** The remarks for a reader who has just seen the claim and its good rounds. */
    public List<String> remarksBelowClaim() {
        String subject = subject(claim);
        return remarks().stream()
                .map(remark -> remark.startsWith(subject) ? "they" + remark.substring(subject.length()) : remark)
                .toList();
    }

    /** What the sentence on the good rounds of a claim begins with. */
    public static String subject(String claim) {
        return "the good rounds of \"" + claim + '"';
    }

    /** The remarks and the warnings, as lines of a text report. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        remarks().forEach(remark -> lines.add("progress: " + remark));
        warnings.forEach(warning -> lines.add(warning.line()));
        return lines;
    }
}
