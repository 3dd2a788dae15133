package dev.earshot.verifier.random.typed;

import static dev.earshot.verifier.random.typed.ExpressionScope.SELF;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The types whose values have parts. */
final class CompositeTypes {
    private CompositeTypes() {}

    record Option(JavaType content) implements JavaType {
        @Override
        public boolean holdsMap() {
            return content.holdsMap();
        }

        @Override
        public String name() {
            return "Optional<" + content.name() + ">";
        }

        @Override
        public String build(ExpressionScope scope) {
            GeneratorChoices dice = scope.dice();
            String factory = "Optional.<" + content.name() + ">";
            if (scope.isLeaf() || dice.chance(0.7)) {
                return factory + (dice.chance(0.3) ? "empty()" : "of(" + scope.value(content) + ")");
            }
            VariableAccess element = new VariableAccess(dice.fresh("e"), content);
            return scope.value(this)
                    + (dice.chance(0.5)
                            ? ".filter(" + element.code() + " -> " + scope.test(element) + ")"
                            : ".<" + content.name() + ">map(" + element.code() + " -> "
                                    + scope.with(element).value(content) + ")");
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            return scope.dice()
                    .oneOf(
                            () -> value + ".isPresent()",
                            () -> equal(value, scope.value(this)),
                            () -> content.equal(value + ".orElse(" + scope.value(content) + ")", scope.value(content)));
        }

        @Override
        public List<VariableAccess> parts(String value, ExpressionScope scope) {
            return List.of(new VariableAccess(value + ".get()", content, value + ".isPresent()"));
        }
    }

    record ByProcess(JavaType content) implements JavaType {
        @Override
        public boolean holdsMap() {
            return true;
        }

        @Override
        public String name() {
            return "PidMap<" + content.name() + ">";
        }

        @Override
        public String build(ExpressionScope scope) {
            if (!scope.isLeaf() && scope.dice().chance(0.6)) {
                return scope.value(this) + ".with(" + scope.value(ScalarTypes.PID) + ", " + scope.value(content) + ")";
            }
            VariableAccess key = new VariableAccess(scope.dice().fresh("k"), ScalarTypes.PID);
            return "PidMap.<" + content.name() + ">of(" + SELF + "n(), " + key.code() + " -> "
                    + scope.with(key).value(content) + ")";
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            VariableAccess element = new VariableAccess(scope.dice().fresh("e"), content);
            return scope.dice().chance(0.4)
                    ? equal(value, scope.value(this))
                    : value + ".where(" + element.code() + " -> " + scope.test(element) + ").isEmpty()";
        }

        @Override
        public List<VariableAccess> parts(String value, ExpressionScope scope) {
            return List.of(new VariableAccess(value + ".get(" + scope.process() + ")", content));
        }
    }

    record Slotted(int size, JavaType content) implements JavaType {
        @Override
        public boolean holdsMap() {
            return content.holdsMap();
        }

        private String raw() {
            return "Slots." + List.of("Two", "Three", "Four").get(size - 2);
        }

        @Override
        public String name() {
            return raw() + "<" + content.name() + ">";
        }

        @Override
        public String build(ExpressionScope scope) {
            if (!scope.isLeaf() && scope.dice().chance(0.6)) {
                String index = scope.dares()
                        ? scope.value(ScalarTypes.INT)
                        : String.valueOf(scope.dice().below(size));
                return scope.value(this) + ".with(" + index + ", " + scope.value(content) + ")";
            }
            VariableAccess index = new VariableAccess(scope.dice().fresh("i"), ScalarTypes.INT);
            return raw() + ".<" + content.name() + ">of(" + index.code() + " -> "
                    + scope.with(index).value(content) + ")";
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            GeneratorChoices dice = scope.dice();
            String i = dice.fresh("i");
            String k = dice.fresh("i");
            String each = value + dice.word(".forAll(", ".exists(") + i + " -> ";
            return dice.oneOf(
                    () -> equal(value, scope.value(this)),
                    () -> each + scope.test(new VariableAccess(value + ".get(" + i + ")", content)) + ")",
                    () -> each + value + ".forAll(" + k + " -> "
                            + content.equal(value + ".get(" + i + ")", value + ".get(" + k + ")") + "))");
        }

        @Override
        public List<VariableAccess> parts(String value, ExpressionScope scope) {
            return List.of(new VariableAccess(value + ".get(" + scope.dice().below(size) + ")", content));
        }
    }

    record Component(String name, JavaType type) {}

    /** What a record has besides its components. All but the first are about its first component. */
    enum Trait {
        NONE,
        /** The constructor raises a negative number to 0. */
        NORMALISING,
        /** The constructor throws for a negative number. */
        VALIDATING,
        /** Its accessor implements that of a generic interface, through a bridge method. */
        BRIDGED,
        /** It is comparable by that number, through a bridge method. */
        COMPARABLE,
        /** Its equals and hashCode see that number only. */
        OWN_EQUALS
    }

    /** @param bridged the generic interface, if the trait has one */
    record Product(String name, List<Component> components, Trait trait, String bridged) implements JavaType {
        @Override
        public boolean holdsMap() {
            return components.stream().anyMatch(component -> component.type().holdsMap());
        }

        @Override
        public String build(ExpressionScope scope) {
            List<String> arguments = components.stream()
                    .map(component -> scope.value(component.type()))
                    .collect(Collectors.toCollection(ArrayList::new));
            if (trait == Trait.VALIDATING && !scope.dares()) {
                arguments.set(0, "Math.max(0, " + arguments.get(0) + ")");
            }
            return "new " + name + "(" + String.join(", ", arguments) + ")";
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            return trait == Trait.COMPARABLE
                    ? "((Comparable<" + name + ">) " + value + ").compareTo(" + scope.value(this) + ") <= 0"
                    : equal(value, scope.value(this));
        }

        @Override
        public List<VariableAccess> parts(String value, ExpressionScope scope) {
            List<VariableAccess> parts = new ArrayList<>();
            for (Component component : components) {
                String receiver =
                        trait == Trait.BRIDGED && parts.isEmpty() ? "((" + bridged + ") " + value + ")" : value;
                parts.add(new VariableAccess(receiver + "." + component.name() + "()", component.type()));
            }
            return parts;
        }
    }

    /** A sealed interface whose records override {@code next()} with return types of their own. */
    record Sum(String name, List<Product> records, Optional<ScalarTypes.Enumeration> constants) implements JavaType {
        @Override
        public boolean holdsMap() {
            return records.stream().anyMatch(JavaType::holdsMap);
        }

        private List<JavaType> cases() {
            List<JavaType> cases = new ArrayList<>(records);
            constants.ifPresent(cases::add);
            return cases;
        }

        @Override
        public String build(ExpressionScope scope) {
            String value = scope.isLeaf() || scope.dice().chance(0.7)
                    ? scope.dice().among(cases()).build(scope)
                    : scope.value(this) + ".next()";
            return "((" + name + ") " + value + ")";
        }

        @Override
        public String test(String value, ExpressionScope scope) {
            VariableAccess matched =
                    new VariableAccess(scope.dice().fresh("m"), scope.dice().among(cases()));
            String is = value + " instanceof " + matched.type().name();
            return scope.dice()
                    .oneOf(
                            () -> equal(value, scope.value(this)),
                            () -> is,
                            () -> is + " " + matched.code() + " ? " + scope.test(matched) + " : false");
        }

        @Override
        public List<VariableAccess> parts(String value, ExpressionScope scope) {
            return cases().stream()
                    .map(each -> new VariableAccess(
                            "((" + each.name() + ") " + value + ")", each, value + " instanceof " + each.name()))
                    .toList();
        }
    }
}
