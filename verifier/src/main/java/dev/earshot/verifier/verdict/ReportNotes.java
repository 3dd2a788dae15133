package dev.earshot.verifier.verdict;

import dev.earshot.specs.api.Internal;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The notes of a report. Those on self-checks change no verdict, so a summary leaves them out.
 *
 * @param skipped why cross-checks had nothing to try; that is no note of the report, and only printed on request
 * @hidden
 */
@Internal
@NullMarked
public record ReportNotes(List<String> all, Set<String> ofSelfChecks, List<String> skipped) {
    /** No notes. */
    public static final ReportNotes NONE = new ReportNotes(List.of(), Set.of());

    /** Copies the collections. */
    public ReportNotes {
        all = List.copyOf(all);
        ofSelfChecks = Set.copyOf(ofSelfChecks);
        skipped = List.copyOf(skipped);
    }

    /** Notes of checks that have all run. */
    public ReportNotes(List<String> all, Set<String> ofSelfChecks) {
        this(all, ofSelfChecks, List.of());
    }

    /** Notes for authors. */
    public static ReportNotes of(List<String> notes) {
        return new ReportNotes(notes, Set.of());
    }

    /** Appends notes, each of its kind. */
    public ReportNotes and(ReportNotes more) {
        return new ReportNotes(
                Stream.concat(all.stream(), more.all.stream()).toList(),
                Stream.concat(ofSelfChecks.stream(), more.ofSelfChecks.stream()).collect(Collectors.toSet()),
                Stream.concat(skipped.stream(), more.skipped.stream()).toList());
    }

    /** Appends notes for authors. */
    public ReportNotes and(List<String> more) {
        return and(new ReportNotes(more, Set.of()));
    }

    /** Appends notes on self-checks. */
    public ReportNotes andSelfChecks(List<String> more) {
        return and(new ReportNotes(more, Set.copyOf(more)));
    }

    /** The notes that are not on self-checks. */
    public List<String> forAuthors() {
        return all.stream().filter(note -> !ofSelfChecks.contains(note)).toList();
    }

    /** A line for each note on a self-check. */
    public String selfChecks() {
        return Stream.concat(all.stream().filter(ofSelfChecks::contains), skipped.stream())
                .map(note -> "note: " + note + "\n")
                .collect(Collectors.joining());
    }
}
