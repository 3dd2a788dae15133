package dev.earshot.verifier.diagnosis;

import dev.earshot.specs.api.Internal;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The notes of a report. Those on self-checks change no verdict, so a summary leaves them out.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ReportNotes extends AbstractList<String> {
    private final List<String> all;
    private final Set<String> selfChecks;

    private ReportNotes(List<String> all, Set<String> selfChecks) {
        this.all = List.copyOf(all);
        this.selfChecks = Set.copyOf(selfChecks);
    }

    /** Notes on self-checks. */
    public static ReportNotes onSelfChecks(List<String> notes) {
        return new ReportNotes(notes, Set.copyOf(notes));
    }

    /** The notes of all parts, in order and each of its kind. */
    public static ReportNotes joined(List<List<String>> parts) {
        List<String> all = new ArrayList<>();
        Set<String> selfChecks = new HashSet<>();
        for (List<String> part : parts) {
            all.addAll(part);
            if (part instanceof ReportNotes notes) {
                selfChecks.addAll(notes.selfChecks);
            }
        }
        return new ReportNotes(all, selfChecks);
    }

    /** Those that are not on self-checks. */
    public static List<String> forAuthors(List<String> all) {
        return all.stream()
                .filter(note -> !(all instanceof ReportNotes notes && notes.selfChecks.contains(note)))
                .toList();
    }

    /** A line for each of the others. */
    public static String selfChecks(List<String> all) {
        List<String> shown = forAuthors(all);
        return all.stream()
                .filter(note -> !shown.contains(note))
                .map(note -> "note: " + note + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public String get(int index) {
        return all.get(index);
    }

    @Override
    public int size() {
        return all.size();
    }
}
