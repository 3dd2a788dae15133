package dev.earshot.verifier.random.typed;

import static dev.earshot.verifier.random.typed.ExpressionScope.SELF;

import java.util.List;

/** The types whose values have no parts. */
final class ScalarTypes {
    static final JavaType INT = new Whole("int", "Integer", true);
    static final JavaType PID = new ProcessId();
    static final JavaType SET = new ProcessSet();

    private ScalarTypes() {}

    private static String relation(ExpressionScope scope) {
        return scope.dice().word(" < ", " <= ", " == ", " != ", " > ");
    }

    private static String compared(JavaType type, String value, ExpressionScope scope) {
        return scope.dice().chance(0.5)
                ? type.equal(value, scope.value(type))
                : value + ".compareTo(" + scope.value(type) + ")" + relation(scope) + "0";
    }

    record Truth(boolean isPrimitive) implements JavaType {
        @Override
        public String name() {
            return "Boolean";
        }

        @Override
        public String declared() {
            return isPrimitive ? "boolean" : name();
        }

        @Override
        public String build(ExpressionScope scope) {
            return scope.isLeaf() ? scope.dice().word("true", "false") : scope.condition();
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            return value;
        }

        @Override
        public String equal(String first, String second) {
            return "Objects.equals(" + first + ", " + second + ")";
        }
    }

    record Whole(String primitive, String name, boolean isPrimitive) implements JavaType {
        @Override
        public String declared() {
            return isPrimitive ? primitive : name;
        }

        @Override
        public String build(ExpressionScope scope) {
            GeneratorChoices dice = scope.dice();
            if (name.equals("Short") || name.equals("Byte")) {
                return "((" + primitive + ") " + dice.word("0", "1", "2", "-1", name + ".MAX_VALUE") + ")";
            }
            if (scope.isLeaf()) {
                String rare = dice.word("-1", "200", name + ".MAX_VALUE", name + ".MIN_VALUE", SELF + "position()");
                String clock = SELF + dice.word("phase()", "round()");
                return "((" + primitive + ") "
                        + (dice.chance(0.06) ? rare : dice.word("0", "0", "1", "1", "2", SELF + "n()", clock)) + ")";
            }
            String value = scope.value(this);
            return scope.dares()
                    ? "(" + value + dice.word(" + 1", " - 1", " * 2") + ")"
                    : dice.oneOf(
                            () -> "(Math.min(" + value + ", 2) + 1)",
                            () -> "(Math.max(" + value + ", 0) - 1)",
                            () -> "(" + value + dice.word(" / 2", " % 3") + ")",
                            () -> "Math." + dice.word("min(", "max(") + value + ", " + scope.value(this) + ")",
                            () -> "((" + primitive + ") " + scope.value(INT) + ")");
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            return scope.dice().chance(0.2)
                    ? equal(value, scope.value(this))
                    : "(" + primitive + ") " + value + relation(scope) + scope.value(this);
        }

        @Override
        public String equal(String first, String second) {
            return "Objects.equals(" + first + ", " + second + ")";
        }

        @Override
        public boolean isOrdered() {
            return true;
        }
    }

    record Unbounded() implements JavaType {
        @Override
        public String name() {
            return "BigInteger";
        }

        @Override
        public String build(ExpressionScope scope) {
            GeneratorChoices dice = scope.dice();
            if (scope.isLeaf()) {
                return "BigInteger." + dice.word("ZERO", "ONE", "TWO", "valueOf(-3)", "valueOf(Long.MAX_VALUE)");
            }
            return dice.oneOf(
                    () -> "BigInteger.valueOf(" + scope.value(INT) + ")",
                    () -> scope.value(this) + dice.word(".add(", ".subtract(", ".min(", ".max(") + scope.value(this)
                            + ")",
                    () -> scope.value(this)
                            + dice.word(
                                    ".negate()",
                                    ".multiply(BigInteger.TWO)",
                                    ".multiply(BigInteger.valueOf(10_000_000_000L))"));
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            return scope.dice().chance(0.2)
                    ? value + ".signum()" + relation(scope) + "0"
                    : compared(this, value, scope);
        }

        @Override
        public boolean isOrdered() {
            return true;
        }
    }

    /**
     * A type variable or {@code String}, whose values come from inputs only.
     *
     * @param field keeps the value of the input
     */
    record Opaque(String name, String field) implements JavaType {
        @Override
        public String build(ExpressionScope scope) {
            return SELF + field;
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            return compared(this, value, scope);
        }

        @Override
        public boolean isOrdered() {
            return true;
        }
    }

    /** An enum with a method {@code next()}. */
    record Enumeration(String name, List<String> constants) implements JavaType {
        @Override
        public String build(ExpressionScope scope) {
            return scope.isLeaf() || scope.dice().chance(0.5)
                    ? name + "." + scope.dice().among(constants)
                    : scope.value(this) + ".next()";
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            GeneratorChoices dice = scope.dice();
            return dice.oneOf(
                    () -> value + " == " + scope.value(this),
                    () -> compared(this, value, scope),
                    () -> value + ".ordinal()" + relation(scope) + "1",
                    () -> "switch (" + value + ") { case " + dice.among(constants) + " -> true; default -> false; }");
        }

        @Override
        public boolean isOrdered() {
            return true;
        }
    }

    private record ProcessId() implements JavaType {
        @Override
        public String name() {
            return "Pid";
        }

        @Override
        public String build(ExpressionScope scope) {
            return scope.process();
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            return scope.dice().chance(0.5) ? equal(value, scope.value(this)) : value + " == " + scope.value(this);
        }
    }

    private record ProcessSet() implements JavaType {
        @Override
        public String name() {
            return "PidSet";
        }

        @Override
        public String build(ExpressionScope scope) {
            GeneratorChoices dice = scope.dice();
            if (scope.isLeaf()) {
                return "PidSet." + dice.word("empty()", "all(" + SELF + "n())", "of(" + scope.process() + ")");
            }
            return dice.chance(0.5)
                    ? scope.value(this) + dice.word(".with(", ".without(") + scope.value(PID) + ")"
                    : scope.value(this) + dice.word(".and(", ".or(", ".minus(") + scope.value(this) + ")";
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            GeneratorChoices dice = scope.dice();
            return dice.oneOf(
                    () -> value + ".contains(" + scope.value(PID) + ")",
                    () -> value + dice.word(".isEmpty()", ".size() > 1", ".size() == " + SELF + "n()"),
                    () -> value + dice.word(".isSubsetOf(", ".meets(", ".equals(") + scope.value(this) + ")");
        }
    }
}
