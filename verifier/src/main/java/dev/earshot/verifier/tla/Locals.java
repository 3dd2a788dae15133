package dev.earshot.verifier.tla;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The names within one definition: its parameters, its bound variables, and its LET. A local definition is written when
 * it is first used, so the LET has just what is needed, each after what it uses.
 */
final class Locals {
    /** @param isChoice whether the name stands for any element of the text, which is a set */
    private record Binding(String head, String text, boolean isChoice) {}

    private final Names names;
    private final Map<Var, String> parameters = new HashMap<>();
    private Map<Var, String> variables = new HashMap<>();

    /** The names that hold in the whole definition. */
    private final Set<String> fixed = new HashSet<>();

    /** The names of all variables so far, in whose scope a new local definition would be. */
    private final Set<String> used = new HashSet<>();

    private final List<Binding> bindings = new ArrayList<>();

    Locals(Names names) {
        this.names = names;
    }

    /** A name for a parameter or a local definition. */
    String reserve(String wish) {
        String name = names.local(wish, it -> fixed.contains(it) || used.contains(it));
        fixed.add(name);
        return name;
    }

    String parameter(Var variable, String wish) {
        String name = reserve(wish);
        parameters.put(variable, name);
        variables.put(variable, name);
        return name;
    }

    /** Names the variable until the current scope ends. */
    String bind(Var variable) {
        String name = names.local(variable.name(), it -> fixed.contains(it) || variables.containsValue(it));
        variables.put(variable, name);
        used.add(name);
        return name;
    }

    String nameOf(Var variable) {
        String name = variables.get(variable);
        if (name == null) {
            throw new Unexportable("the code does not determine the value of " + variable.name());
        }
        return name;
    }

    /** Whether the term can be written here. */
    boolean knows(Term term) {
        return variables.keySet().containsAll(term.free());
    }

    boolean isParameter(Term term) {
        return term instanceof Var variable && parameters.containsKey(variable);
    }

    /** The text of a scope in which these variables are not bound yet. */
    <T> T scope(List<Var> own, Supplier<T> text) {
        Map<Var, String> inner = new HashMap<>(variables);
        // their names stay taken
        own.stream().filter(inner::containsKey).forEach(it -> inner.put(it.renewed(), inner.remove(it)));
        return with(inner, text);
    }

    private <T> T with(Map<Var, String> inner, Supplier<T> text) {
        Map<Var, String> outer = variables;
        variables = inner;
        try {
            return text.get();
        } finally {
            variables = outer;
        }
    }

    /** Gives the name of a local operator, and defines the operator at the first time. */
    Supplier<String> definition(Supplier<String> name, List<Var> own, Supplier<String> body) {
        return lazily(name, it -> {
            String head = Blocks.call(it, own.stream().map(this::bind).toList());
            return new Binding(head, body.get(), false);
        });
    }

    /** The same for a name that stands for any element of a set. */
    Supplier<String> choice(Supplier<String> name, Supplier<String> set) {
        return lazily(name, it -> new Binding(it, set.get(), true));
    }

    private Supplier<String> lazily(Supplier<String> wanted, java.util.function.Function<String, Binding> binding) {
        List<String> name = new ArrayList<>();
        return () -> {
            if (name.isEmpty()) {
                name.add(wanted.get());
                Binding written = with(new HashMap<>(parameters), () -> binding.apply(name.get(0)));
                bindings.add(written);
            }
            return name.get(0);
        };
    }

    boolean hasChoices() {
        return bindings.stream().anyMatch(Binding::isChoice);
    }

    /** The formula with its local definitions, for all choices. */
    String around(String formula) {
        return around(formula, (choice, inner) -> Blocks.hang(Blocks.cat("\\A ", choice, " :"), inner));
    }

    /** The value with its local definitions. If there are choices, it is the set of the values for all of them. */
    String aroundValue(String value) {
        boolean[] isSet = {false};
        return around(value, (choice, inner) -> {
            String open = isSet[0] ? "UNION {" : "{";
            isSet[0] = true;
            return Blocks.cat(open, Blocks.chain(List.of(inner, Blocks.cat(": ", choice))), "}");
        });
    }

    private String around(String body, BiFunction<String, String, String> choosing) {
        String text = body;
        List<String> definitions = new ArrayList<>();
        for (int i = bindings.size() - 1; i >= 0; i--) {
            Binding binding = bindings.get(i);
            if (binding.isChoice()) {
                text = choosing.apply(
                        Blocks.cat(binding.head(), " \\in ", binding.text()), Blocks.let(definitions, text));
                definitions.clear();
            } else {
                definitions.add(0, Blocks.define(binding.head(), binding.text()));
            }
        }
        return Blocks.let(definitions, text);
    }
}
