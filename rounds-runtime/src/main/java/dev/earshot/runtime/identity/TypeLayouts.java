package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Types as texts that say how the codecs lay their values out, and what each position means. Journals store these
 * texts, so the notation never changes:
 *
 * <ul>
 *   <li>a record is {@code (x: Integer, ts: int)}, without the name of its class;
 *   <li>an enum is {@code {YES:, NO:}}, and a sealed type {@code [Vote: (x: Integer) | Abstain: ()]};
 *   <li>{@code #2} repeats the second record, enum or sealed type of the text.
 * </ul>
 *
 * A word before a colon is a label that the author chose. All else is layout.
 */
final class TypeLayouts {
    /** Precedes the messages of an opening round. */
    static final String ONCE = "once ";

    /** Separates the fields of a state, and the messages of a phase. */
    static final String SEPARATOR = "; ";

    private static final int LONGEST = 3000;
    private static final Pattern LABEL = Pattern.compile("\\p{javaJavaIdentifierPart}++:");

    private final List<ValueType> declared = new ArrayList<>();
    private final boolean nulls;

    private TypeLayouts(boolean nulls) {
        this.nulls = nulls;
    }

    /** The shape of a type in a state or a result, where a box can be null and takes a byte more than a primitive. */
    static String stored(ValueType type) {
        // a member without a journal may have a state that no codec can write
        return TypePath.of(type).expansion().isPresent() ? "unbounded" : new TypeLayouts(true).of(type);
    }

    /** The shape of a type in a message or an input, where a box and its primitive are written alike. */
    static String sent(ValueType type) {
        return new TypeLayouts(false).of(type);
    }

    /** The shapes in a row. A hash stands for the end of a very long text. */
    static String joined(Stream<String> shapes) {
        String all = shapes.collect(Collectors.joining(SEPARATOR));
        return all.length() <= LONGEST ? all : all.substring(0, LONGEST) + "... " + TextDigest.of(all);
    }

    /** Whether the texts have one layout, and a label that both have stands in the same places. */
    static boolean differOnlyByRenaming(String one, String other) {
        if (!LABEL.matcher(one).replaceAll(":").equals(LABEL.matcher(other).replaceAll(":"))) {
            return false;
        }
        List<String> before = labels(one);
        List<String> after = labels(other);
        Set<String> allBefore = Set.copyOf(before);
        Set<String> allAfter = Set.copyOf(after);
        boolean moved = before.size() != after.size();
        for (int i = 0; i < before.size() && !moved; i++) {
            moved = !before.get(i).equals(after.get(i))
                    && (allAfter.contains(before.get(i)) || allBefore.contains(after.get(i)));
        }
        return !moved;
    }

    private static List<String> labels(String shape) {
        return LABEL.matcher(shape).results().map(MatchResult::group).toList();
    }

    private String of(ValueType type) {
        ValueKind kind = type.kind();
        if (kind == ValueKind.RECORD
                || kind == ValueKind.OBJECT
                || kind == ValueKind.ENUM
                || kind == ValueKind.SEALED) {
            if (declared.contains(type)) {
                return "#" + (declared.indexOf(type) + 1);
            }
            declared.add(type);
        }
        return switch (kind) {
            case ARRAY -> of(type.content()) + "[]";
            case RECORD, OBJECT ->
                type.components().stream()
                        .map(each -> each.name() + ": " + of(each.type()))
                        .collect(Collectors.joining(", ", "(", ")"));
            case ENUM ->
                type.constants().stream().map(each -> each.name() + ":").collect(Collectors.joining(", ", "{", "}"));
            case SEALED ->
                type.permitted().stream()
                        .map(each -> each.raw().getSimpleName() + ": " + of(each))
                        .collect(Collectors.joining(" | ", "[", "]"));
            case OPTIONAL, PID_MAP, LIST, SET, MAP, COLLECTION ->
                type.arguments().stream()
                        .map(this::of)
                        .collect(Collectors.joining(", ", type.raw().getSimpleName() + "<", ">"));
            default ->
                (nulls ? type.raw() : MethodType.methodType(type.raw()).wrap().returnType()).getSimpleName();
        };
    }
}
