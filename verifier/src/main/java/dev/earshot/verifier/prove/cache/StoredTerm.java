package dev.earshot.verifier.prove.cache;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A closed term as a result that the store can hold.
 *
 * @param nodes each shared part once, after its own parts; the last is the term
 */
@NullMarked
public record StoredTerm(List<Node> nodes) {
    /** What a node stands for: a term, a symbol or a sort. */
    public enum Kind {
        TRUTH,
        INTEGER,
        VARIABLE,
        BIND,
        APPLY,
        OPERATOR,
        SHAPE,
        FUNCTION,
        BASIC,
        VALUES,
        ENUMERATION,
        STRUCTURED,
        OPTION,
        OPAQUE
    }

    /**
     * One part.
     *
     * @param words its names and numbers
     * @param parts the places of earlier nodes
     */
    public record Node(Kind kind, List<String> words, List<Integer> parts) {}

    /** The term as data. */
    public static StoredTerm of(Term term) {
        Encoder encoder = new Encoder();
        encoder.place(term);
        return new StoredTerm(List.copyOf(encoder.nodes));
    }

    /** The term, with fresh variables. */
    public Term term() {
        List<Object> made = new ArrayList<>();
        nodes.forEach(node -> made.add(decoded(
                node.kind(), node.words(), node.parts().stream().map(made::get).toList())));
        return (Term) made.get(made.size() - 1);
    }

    private static Object decoded(Kind kind, List<String> words, List<Object> parts) {
        String word = words.isEmpty() ? "" : words.get(0);
        return switch (kind) {
            case TRUTH -> Literal.of(Long.parseLong(word) != 0);
            case INTEGER -> Literal.of(Long.parseLong(word));
            case VARIABLE -> Var.fresh(word, (Sort) parts.get(0));
            case BIND -> Terms.rebind(Binder.valueOf(word), rest(parts, Var.class), (Term) parts.get(0));
            case APPLY -> Terms.rebuild((Symbol) parts.get(0), rest(parts, Term.class));
            case OPERATOR -> Operator.valueOf(word);
            case SHAPE -> new Shape(Shape.Kind.valueOf(word), (Sort) parts.get(0), Integer.parseInt(words.get(1)));
            case FUNCTION ->
                Function.of(word, rest(parts, Sort.class), (Sort) parts.get(0), Role.valueOf(words.get(1)));
            case BASIC -> Sort.Basic.valueOf(word);
            case VALUES -> new Sort.Values(word);
            case ENUMERATION -> new Sort.Enumeration(word, rest(words, String.class));
            case STRUCTURED ->
                new Sort.Structured(
                        word,
                        IntStream.range(0, parts.size())
                                .mapToObj(i -> new Sort.Component(words.get(i + 1), (Sort) parts.get(i)))
                                .toList());
            case OPTION -> new Sort.Option((Sort) parts.get(0));
            case OPAQUE -> new Sort.Opaque(word);
        };
    }

    private static <T> List<T> rest(List<?> all, Class<T> type) {
        return all.stream().skip(1).map(type::cast).toList();
    }

    private static final class Encoder {
        private final List<Node> nodes = new ArrayList<>();
        private final Map<Object, Integer> places = new HashMap<>();

        int place(Object part) {
            Integer known = places.get(part);
            if (known != null) {
                return known;
            }
            nodes.add(
                    part instanceof Term term
                            ? ofTerm(term)
                            : part instanceof Sort sort ? ofSort(sort) : ofSymbol((Symbol) part));
            places.put(part, nodes.size() - 1);
            return nodes.size() - 1;
        }

        private Node ofTerm(Term term) {
            if (term instanceof Apply apply) {
                return node(Kind.APPLY, List.of(), joined(apply.symbol(), apply.arguments()));
            }
            if (term instanceof Bind bind) {
                return node(Kind.BIND, List.of(bind.binder().name()), joined(bind.body(), bind.variables()));
            }
            if (term instanceof Var variable) {
                return node(Kind.VARIABLE, List.of(variable.name()), List.of(variable.sort()));
            }
            return node(
                    term.sort().equals(Sort.BOOL) ? Kind.TRUTH : Kind.INTEGER,
                    List.of(((Literal) term).value()),
                    List.of());
        }

        private Node ofSymbol(Symbol symbol) {
            if (symbol instanceof Function it) {
                return node(Kind.FUNCTION, List.of(it.name(), it.role().name()), joined(it.result(), it.parameters()));
            }
            return symbol instanceof Shape it
                    ? node(Kind.SHAPE, List.of(it.kind().name(), it.index()), List.of(it.sort()))
                    : node(Kind.OPERATOR, List.of(((Operator) symbol).name()), List.of());
        }

        private Node ofSort(Sort sort) {
            if (sort instanceof Sort.Enumeration it) {
                return node(Kind.ENUMERATION, joined(it.name(), it.constants()), List.of());
            }
            if (sort instanceof Sort.Structured it) {
                return node(
                        Kind.STRUCTURED,
                        joined(
                                it.name(),
                                it.components().stream()
                                        .map(Sort.Component::name)
                                        .toList()),
                        it.components().stream().map(Sort.Component::sort).toList());
            }
            if (sort instanceof Sort.Option it) {
                return node(Kind.OPTION, List.of(), List.of(it.of()));
            }
            return node(
                    sort instanceof Sort.Values ? Kind.VALUES : sort instanceof Sort.Opaque ? Kind.OPAQUE : Kind.BASIC,
                    List.of(sort),
                    List.of());
        }

        private Node node(Kind kind, List<?> words, List<?> parts) {
            return new Node(
                    kind,
                    words.stream().map(Object::toString).toList(),
                    parts.stream().map(this::place).toList());
        }

        private static List<?> joined(Object first, List<?> others) {
            return Stream.concat(Stream.of(first), others.stream()).toList();
        }
    }
}
