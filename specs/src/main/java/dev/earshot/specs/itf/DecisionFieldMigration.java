package dev.earshot.specs.itf;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Migrates recorded states that hold a decision in two fields, {@code decided} and {@code decision}, to the one
 * optional field of {@link DecidingProcess}. Only the default value in {@code decision} of an undecided process is
 * dropped; any other change of a trace still makes it differ.
 */
@NullMarked
final class DecisionFieldMigration {
    private static final String DECIDED = "decided";
    private static final String DECISION = "decision";

    private static final String TRUE = text(true);
    private static final String FALSE = text(false);
    private static final String NONE = text(Optional.empty());
    /** What a field of a reference type, a boolean or a number holds before it is assigned. */
    private static final Set<String> UNASSIGNED = Set.of(NONE, FALSE, text(0));

    private DecisionFieldMigration() {}

    private static String text(Object value) {
        return Encoding.canonical(Encoding.of(value));
    }

    /** Whether the recorded fields are those of the algorithm, and {@code decided}. */
    static boolean apply(List<String> recorded, Protocol<?> algorithm) {
        List<String> fields = fields(algorithm);
        Set<String> expected = new HashSet<>(fields);
        return DecidingProcess.class.isAssignableFrom(algorithm.type())
                && expected.add(DECIDED)
                && recorded.size() == fields.size() + 1
                && expected.equals(new HashSet<>(recorded));
    }

    /** The recording with the fields of the algorithm. */
    static Recording migrated(Recording recording, Protocol<?> algorithm) {
        List<String> fields = fields(algorithm);
        List<List<List<String>>> states = recording.states().stream()
                .map(state -> state.stream()
                        .map(process -> migrated(recording.fields(), process, fields))
                        .toList())
                .toList();
        return new Recording(recording.schedule(), recording.violation(), fields, states);
    }

    private static List<String> migrated(List<String> recorded, List<String> values, List<String> fields) {
        List<String> migrated = new ArrayList<>();
        for (String field : fields) {
            String value = values.get(recorded.indexOf(field));
            migrated.add(field.equals(DECISION) ? output(values.get(recorded.indexOf(DECIDED)), value) : value);
        }
        return migrated;
    }

    /** A pair that no process can have held stays a pair, which equals no output. */
    private static String output(String decided, String decision) {
        if (decided.equals(FALSE) && UNASSIGNED.contains(decision)) {
            return NONE;
        }
        return decided.equals(TRUE)
                ? Encoding.canonical(Encoding.tagged("Some", Json.parse(DECISION, decision)))
                : "{\"" + DECIDED + "\":" + decided + ",\"" + DECISION + "\":" + decision + "}";
    }

    private static List<String> fields(Protocol<?> algorithm) {
        List<String> names = ItfWriter.variables(algorithm.fields().names());
        return names.subList(ItfWriter.RESERVED.size(), names.size());
    }
}
