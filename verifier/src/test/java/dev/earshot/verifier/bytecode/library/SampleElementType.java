package dev.earshot.verifier.bytecode.library;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A type of elements, with the expression that makes one of the number {@code i} and the process {@code p}. */
@NullMarked
enum SampleElementType {
    INTEGER("Integer", "i", true),
    BOOLEAN("Boolean", "i > 0", true),
    STRING("String", "i > 0 ? \"yes\" : \"no\"", true),
    ENUM("K", "i > 0 ? K.A : K.B", true),
    COMPARABLE_RECORD("Ranked", "new Ranked(i)", true),
    RECORD("One", "new One(i)", false),
    SEALED("S", "i > 0 ? new One(i) : new Two()", false),
    OPTIONAL("Optional<Integer>", "i > 0 ? Optional.of(i) : Optional.empty()", false),
    PID("Pid", "i > 0 ? p : Pid.of(0)", false),
    PID_SET("PidSet", "i > 0 ? PidSet.empty().with(p) : PidSet.empty()", false),
    LIST("List<Integer>", "new ArrayList<>(List.of(i))", false);

    final String type;
    final String code;
    final boolean isComparable;

    SampleElementType(String type, String code, boolean isComparable) {
        this.type = type;
        this.code = code;
        this.isComparable = isComparable;
    }

    /** The types with which the use compiles; one, if it has no elements. */
    static List<SampleElementType> of(LibraryUse use) {
        return Stream.of(values())
                .filter(each -> each == INTEGER || use.mentions("E|O|a|b|in|list|set"))
                .filter(each -> each.isComparable || !use.mentions("O"))
                .toList();
    }
}
