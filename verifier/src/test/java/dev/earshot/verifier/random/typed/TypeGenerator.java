package dev.earshot.verifier.random.typed;

import dev.earshot.verifier.random.typed.CompositeTypes.Component;
import dev.earshot.verifier.random.typed.CompositeTypes.Product;
import dev.earshot.verifier.random.typed.CompositeTypes.Trait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Draws the types of one protocol, and declares them. Each has a holder of its own, so that simple names may repeat. */
final class TypeGenerator {
    private static final Pattern OPEN = Pattern.compile("\\bV\\b");

    /** Where a type is used, which limits what it may hold. */
    enum Use {
        STATE,
        /** An input, or a message that may be altered. */
        WITHOUT_MAPS,
        /** A value in a map. */
        WITHOUT_SETS
    }

    private final GeneratorChoices dice;
    private final Optional<JavaType> opaque;
    private final StringBuilder declarations = new StringBuilder("record Pair<A, B>(A first, B second) {}\n");

    /** @param opaque the type of values that inputs bring, if they do */
    TypeGenerator(GeneratorChoices dice, Optional<JavaType> opaque) {
        this.dice = dice;
        this.opaque = opaque;
    }

    String declarations() {
        return declarations.toString();
    }

    static JavaType pair(JavaType first, JavaType second) {
        return new Product(
                "Pair<" + first.name() + ", " + second.name() + ">",
                List.of(new Component("first", first), new Component("second", second)),
                Trait.NONE,
                "");
    }

    /** A type that nests up to so deep. */
    JavaType draw(int depth, Use use) {
        if (depth == 0 || dice.chance(0.3)) {
            return scalar(use);
        }
        int below = dice.below(depth);
        return dice.oneOf(
                () -> new CompositeTypes.Option(draw(below, use)),
                () -> use == Use.STATE ? new CompositeTypes.ByProcess(draw(below, Use.WITHOUT_SETS)) : scalar(use),
                () -> new CompositeTypes.Slotted(dice.chance(0.8) ? 2 : 3 + dice.below(2), draw(below, use)),
                () -> pair(draw(below, use), scalar(use)),
                () -> record(below, use),
                () -> record(below, use),
                () -> sealed(below, use));
    }

    private JavaType scalar(Use use) {
        if (opaque.isPresent() && dice.chance(0.3)) {
            return opaque.get();
        }
        boolean isPrimitive = dice.chance(0.6);
        return switch (dice.below(12)) {
            case 0, 1 -> new ScalarTypes.Truth(isPrimitive);
            case 2, 3, 4 -> new ScalarTypes.Whole("int", "Integer", isPrimitive);
            case 5 -> new ScalarTypes.Whole("long", "Long", isPrimitive);
            case 6 ->
                dice.chance(0.5)
                        ? new ScalarTypes.Whole("short", "Short", isPrimitive)
                        : new ScalarTypes.Whole("byte", "Byte", isPrimitive);
            case 7 -> new ScalarTypes.Unbounded();
            case 8 -> ScalarTypes.PID;
            case 9 -> use == Use.WITHOUT_SETS ? ScalarTypes.PID : ScalarTypes.SET;
            default -> {
                String holder = dice.fresh("H");
                StringBuilder body = new StringBuilder();
                JavaType type = enumeration(holder, dice.type(new HashSet<>()), "", body);
                declare(holder, body);
                yield type;
            }
        };
    }

    private void declare(String holder, CharSequence body) {
        declarations.append("interface " + holder + " {\n" + body + "}\n");
    }

    private ScalarTypes.Enumeration enumeration(String holder, String name, String parent, StringBuilder body) {
        List<String> constants = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (int left = 1 + dice.below(3); left > 0; left--) {
            constants.add(dice.unused(List.of("A", "B", "None", "TRUE", "p0", "v0", "x", "n", "Int"), taken));
        }
        String own = dice.chance(0.3) ? " { public " + name + " next() { return this; } }" : "";
        body.append("  enum " + name + parent + " { " + String.join(", ", constants) + own + "; public " + name
                + " next() { return " + constants.get(constants.size() - 1) + "; } }\n");
        return new ScalarTypes.Enumeration(holder + "." + name, constants);
    }

    private List<Component> components(int count, int depth, Use use, Set<String> taken) {
        List<Component> components = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            components.add(new Component(dice.member(taken), draw(i == 0 ? depth : 0, use)));
        }
        return components;
    }

    /** The type parameters of a declaration: one for each component whose type is left open. */
    private final class Generics {
        private final List<String> parameters = new ArrayList<>();
        private final List<String> arguments = new ArrayList<>();

        String header(List<Component> components) {
            return components.stream()
                    .map(component -> declared(component.type()) + " " + component.name())
                    .collect(Collectors.joining(", ", "(", ")"));
        }

        private String declared(JavaType type) {
            if (!OPEN.matcher(type.name()).find() && (type.equals(ScalarTypes.INT) || dice.chance(0.7))) {
                return type.declared();
            }
            // the first may hide the type variable of the process
            String parameter = parameters.isEmpty() ? dice.word("T", "V") : "T" + parameters.size();
            parameters.add(parameter);
            if (type instanceof CompositeTypes.Option option) {
                arguments.add(option.content().name());
                return "Optional<" + parameter + ">";
            }
            arguments.add(type.name());
            return parameter;
        }

        String parameters() {
            return parameters.isEmpty() ? "" : "<" + String.join(", ", parameters) + ">";
        }

        String arguments() {
            return arguments.isEmpty() ? "" : "<" + String.join(", ", arguments) + ">";
        }
    }

    private JavaType record(int depth, Use use) {
        String holder = dice.fresh("H");
        String name = dice.type(new HashSet<>());
        Trait trait = dice.chance(0.3) ? Trait.NONE : dice.among(List.of(Trait.values()));
        Set<String> taken = new HashSet<>();
        List<Component> components = new ArrayList<>();
        if (trait != Trait.NONE) {
            components.add(new Component(dice.member(taken), ScalarTypes.INT));
        }
        components.addAll(components(dice.below(3 - components.size()), depth, use, taken));
        Generics generics = new Generics();
        String header = generics.header(components);
        String own = name + generics.parameters();
        String key = components.isEmpty() ? "" : components.get(0).name();
        String raw = name + generics.parameters().replaceAll("\\w+", "?");
        String rest = switch (trait) {
            case NONE -> " {}";
            case NORMALISING -> " { public " + name + " { if (" + key + " < 0) { " + key + " = 0; } } }";
            case VALIDATING ->
                " { public " + name + " { if (" + key + " < 0) { throw new IllegalArgumentException(); } } }";
            case BRIDGED -> " implements Keyed<Integer> {}\n  interface Keyed<K> { K " + key + "(); }";
            case COMPARABLE ->
                " implements Comparable<" + own + "> { public int compareTo(" + own
                        + " other) { return Integer.compare(" + key + ", other." + key + "); } }";
            case OWN_EQUALS ->
                " { public boolean equals(Object other) { return other instanceof " + raw + " that && that." + key
                        + " == " + key + "; } public int hashCode() { return " + key + "; } }";
        };
        declare(
                holder,
                "  record " + own + (trait == Trait.BRIDGED ? header.replaceFirst("int", "Integer") : header) + rest
                        + "\n");
        return new Product(holder + "." + name + generics.arguments(), components, trait, holder + ".Keyed<Integer>");
    }

    private JavaType sealed(int depth, Use use) {
        String holder = dice.fresh("H");
        Set<String> taken = new HashSet<>();
        String name = dice.type(taken);
        Generics generics = new Generics();
        List<List<Component>> cases = new ArrayList<>(List.of(List.of()));
        for (int left = 1 + dice.below(2); left > 0; left--) {
            cases.add(components(dice.below(2), depth, use, new HashSet<>()));
        }
        List<String> headers = cases.stream().map(generics::header).toList();
        String parameters = generics.parameters();
        StringBuilder body = new StringBuilder(
                "  sealed interface " + name + parameters + " { " + name + parameters + " next(); }\n");
        List<String> names = cases.stream().map(each -> dice.type(taken)).toList();
        List<Product> records = new ArrayList<>();
        for (int i = 0; i < cases.size(); i++) {
            String parent = name + parameters;
            if (dice.chance(0.15)) {
                parent = "Between" + i + parameters;
                body.append("  sealed interface " + parent + " extends " + name + parameters + " {}\n");
            }
            boolean stays = dice.chance(0.5);
            String next = names.get(stays ? i : 0) + parameters;
            body.append("  record " + names.get(i) + parameters + headers.get(i) + " implements " + parent
                    + " { public " + next + " next() { return " + (stays ? "this" : "new " + next + "()") + "; } }\n");
            records.add(new Product(holder + "." + names.get(i) + generics.arguments(), cases.get(i), Trait.NONE, ""));
        }
        Optional<ScalarTypes.Enumeration> constants = parameters.isEmpty() && dice.chance(0.4)
                ? Optional.of(enumeration(holder, dice.type(taken), " implements " + name, body))
                : Optional.empty();
        declare(holder, body);
        return new CompositeTypes.Sum(holder + "." + name + generics.arguments(), records, constants);
    }
}
