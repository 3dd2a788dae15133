package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.api.Internal;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What to write instead of the parts of the JDK that cannot be read.
 *
 * @hidden
 */
@Internal
public final class Suggestions {
    private static final Map<String, String> BY_PREFIX = new LinkedHashMap<>();

    static {
        BY_PREFIX.put(
                "java.lang.Math", "floating-point or bit arithmetic; compare integers instead, as in 3 * k > 2 * n");
        BY_PREFIX.put(
                "java.lang.StrictMath", "floating-point arithmetic; compare integers instead, as in 3 * k > 2 * n");
        BY_PREFIX.put("java.lang.String", "strings; use an enum or a record of what the text would say");
        BY_PREFIX.put(
                "java.lang.System",
                "the clock, the environment or output; a round depends on its mailbox and state only");
        BY_PREFIX.put("java.lang.Thread", "threads; rounds run alone");
        BY_PREFIX.put("java.util.Random", "randomness that a proof cannot see; use coin() or in.commonCoin()");
        BY_PREFIX.put(
                "java.util.concurrent.ThreadLocalRandom",
                "randomness that a proof cannot see; use coin() or in.commonCoin()");
        BY_PREFIX.put("java.util.random", "randomness that a proof cannot see; use coin() or in.commonCoin()");
        BY_PREFIX.put("java.util.stream", "not supported; write a loop, as in for (M m : in)");
        BY_PREFIX.put("java.util.concurrent", "concurrency; rounds run alone");
        BY_PREFIX.put("java.io", "input or output; a round depends on its mailbox and state only");
        BY_PREFIX.put("java.nio", "input or output; a round depends on its mailbox and state only");
        BY_PREFIX.put("java.time", "the clock; a round depends on its mailbox and state only");
        BY_PREFIX.put("java.util.Comparator", "not supported; use comparingInt, or a lambda that compares");
        BY_PREFIX.put("java.util.OptionalDouble", "floating-point arithmetic; use OptionalInt or OptionalLong");
        BY_PREFIX.put("java.util.Objects", "not supported; compare the values themselves, with equals or compareTo");
        BY_PREFIX.put(
                "java.util",
                "not supported; use a loop over a List, Set, Map or array, or use a new ArrayList, HashSet or HashMap, and fill it in init or update");
        BY_PREFIX.put("dev.earshot.specs.Pid", "the name of a process; use index(), or compare with ==");
    }

    private Suggestions() {}

    public static Unreadable unknown(Class<?> owner, String method) {
        String called = owner.getSimpleName() + "." + method;

        if (method.equals("random") || method.equals("shuffle")) {
            return new Unreadable(called + ": " + BY_PREFIX.get("java.util.Random"), method);
        }
        if (Number.class.isAssignableFrom(owner) && method.endsWith("Value")) {
            return new Unreadable(
                    called + ": a conversion that changes numbers that do not fit; use one type throughout", method);
        }
        if ((owner == Math.class || owner == StrictMath.class) && method.matches("(floor|ceil)(Div|Mod).*|.*Exact")) {
            return new Unreadable(
                    called
                            + (method.matches("(floor|ceil).*")
                                    ? ": a division that does not round towards zero; use / and % by a constant, and treat negative numbers apart"
                                    : ": arithmetic that throws on overflow; use the plain operators on one type, which are proved not to overflow"),
                    method);
        }
        for (Map.Entry<String, String> each : BY_PREFIX.entrySet()) {
            if (owner.getName().equals(each.getKey()) || owner.getName().startsWith(each.getKey() + ".")) {
                return new Unreadable(called + ": " + each.getValue(), method);
            }
        }
        if (owner.getName().startsWith("java.util.Random") || owner.getName().endsWith("Random")) {
            return new Unreadable(
                    called + ": randomness that a proof cannot see; use coin() or in.commonCoin()", method);
        }
        return new Unreadable(
                called + " is not supported; write what it does in your own static or private method", method);
    }
}
