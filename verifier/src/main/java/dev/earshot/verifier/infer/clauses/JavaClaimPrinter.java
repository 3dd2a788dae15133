package dev.earshot.verifier.infer.clauses;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a formula as the Java of a claim, in which the state is {@code g} and the initial state {@code init}. */
public final class JavaClaimPrinter {
    /** Java repeats shared parts, so a formula with more nodes is not written. */
    private static final int LARGEST = 400;

    private static final String VARIABLES = "pqrstuvw";
    private static final String KEYS = "kjih";

    /** How tightly an expression binds. */
    private enum Level {
        CHOICE,
        OR,
        AND,
        COMPARISON,
        SUM,
        PRODUCT,
        ATOM
    }

    private record Text(String java, Level level) {
        String at(Level least) {
            return level.compareTo(least) < 0 ? "(" + java + ")" : java;
        }
    }

    /**
     * How a variable that is a key, or a component of one, is written.
     *
     * @param name of the lambda's parameter
     * @param whole the variables of all components
     */
    private record Key(String java, Class<?> type, String name, List<Var> whole) {}

    private final StateAccessPaths parts;
    /** The processes. */
    private final List<Var> scope;

    private final Map<Var, Key> keys = new HashMap<>();
    private final Set<AnnotatedElement> named = new LinkedHashSet<>();
    /** What {@link QuorumSystem#MEMBER} stands for, if a quorum's test is written. */
    private String testedSet = "";

    private boolean hasFailed;
    private boolean lacksProcess;
    private int nodes;
    private int arguments;

    private JavaClaimPrinter(StateAccessPaths parts, List<Var> scope) {
        this.parts = parts;
        this.scope = new ArrayList<>(scope);
    }

    /**
     * The Java, unless the term speaks of something that Java cannot express. It may name private fields.
     *
     * @param scope the free variables, which are called p, q and so on
     */
    public static Optional<String> of(Term term, StateAccessPaths parts, List<Var> scope) {
        JavaClaimPrinter writer = new JavaClaimPrinter(parts, scope);
        String java = writer.text(term).java();
        if (writer.lacksProcess) {
            return of(term, parts, List.of(Var.fresh("p", Sort.PID))).map(body -> "g.forAll(p -> " + body + ")");
        }
        return writer.hasFailed ? Optional.empty() : Optional.of(java);
    }

    /**
     * The Java which says that a set is a quorum, in the scope of a process p.
     *
     * @param set Java for a {@code PidSet}
     */
    public static Optional<String> ofQuorum(QuorumSystem system, String set, StateAccessPaths parts) {
        JavaClaimPrinter writer = new JavaClaimPrinter(parts, List.of(Var.fresh("p", Sort.PID)));
        writer.testedSet = set;
        String java = writer.text(system.test()).java();
        return writer.hasFailed ? Optional.empty() : Optional.of(java);
    }

    /** The fields and classes that must be accessible to the Java of a closed term. */
    public static Set<AnnotatedElement> named(Term term, StateAccessPaths parts) {
        JavaClaimPrinter writer = new JavaClaimPrinter(parts, List.of());
        writer.text(term);
        return writer.named;
    }

    /**
     * The Java of a part of a clause.
     *
     * @param counted the processes that are bound between the clause and the part
     */
    static Optional<String> within(Bind clause, List<Var> counted, Term part, StateAccessPaths parts) {
        JavaClaimPrinter writer = new JavaClaimPrinter(parts, List.of());
        for (List<Var> open = clause.variables(); !open.isEmpty(); ) {
            Optional<KeyRange> range = KeyRange.of(clause.binder(), open, clause.body(), parts);
            if (range.isPresent()) {
                writer.declare(
                        range.get().variables(), range.get().type(), range.get().components());
            } else if (open.get(0).sort() == Sort.PID) {
                writer.declareProcess(open.get(0));
            } else {
                return Optional.empty();
            }
            open = open.subList(range.map(it -> it.variables().size()).orElse(1), open.size());
        }
        writer.scope.addAll(counted);
        String java = writer.text(part).java();
        return writer.hasFailed || writer.lacksProcess ? Optional.empty() : Optional.of(java);
    }

    private static Text atom(String java) {
        return new Text(java, Level.ATOM);
    }

    private Text failure() {
        hasFailed = true;
        return atom("");
    }

    private Text text(Term term) {
        if (hasFailed || ++nodes > LARGEST) {
            return failure();
        }
        if (term instanceof Literal literal) {
            long value = literal.value();
            return atom(
                    term.sort() == Sort.BOOL
                            ? Boolean.toString(value != 0)
                            : value + (value == (int) value ? "" : "L"));
        }
        if (term instanceof Bind bind) {
            return subset(bind).orElseGet(() -> bound(bind.binder(), bind.variables(), bind.body()));
        }
        if (!(term instanceof Apply apply)) {
            Key key = keys.get((Var) term);
            return atom(key == null || key.type() == RoundProcess.class ? process(term) + ".id()" : key.java());
        }
        Optional<Apply> length = parts.lengthOf(term);
        if (length.isPresent()) {
            Apply read = length.get();
            StateAccessPaths.Part part = parts.applied(read).orElseThrow();
            return atom(path(part.path(), part, read));
        }
        if (apply.symbol() instanceof Function function) {
            return call(function, apply);
        }
        return apply.symbol() instanceof Operator operator ? operation(operator, apply) : constant(apply);
    }

    private Text operation(Operator operator, Apply apply) {
        return switch (operator) {
            case NOT -> negation(apply.argument(0));
            case AND -> joined(apply, " && ", Level.AND, Level.AND);
            case OR -> joined(apply, " || ", Level.OR, Level.COMPARISON);
            case ITE ->
                new Text(
                        text(apply.argument(0)).at(Level.OR) + " ? " + branch(apply, 1) + " : " + branch(apply, 2),
                        Level.CHOICE);
            case EQ -> equality(apply.argument(0), apply.argument(1), true);
            case LT, LE -> order(apply.argument(0), apply.argument(1), operator == Operator.LE ? "= " : " ");
            case ADD ->
                new Text(
                        joined(apply, " + ", Level.SUM, Level.SUM)
                                .java()
                                .replace("+ -1 * ", "- ")
                                .replace("+ -", "- "),
                        Level.SUM);
            case MUL -> joined(apply, " * ", Level.PRODUCT, Level.ATOM);
            case DIV ->
                new Text(
                        text(apply.argument(0)).at(Level.PRODUCT) + " / "
                                + text(apply.argument(1)).java(),
                        Level.PRODUCT);
        };
    }

    private String branch(Apply choice, int index) {
        Term branch = choice.argument(index);
        return isObject(choice) ? object(branch) : text(branch).at(Level.OR);
    }

    private Text joined(Apply apply, String operator, Level level, Level operands) {
        if (apply.arguments().stream().anyMatch(each -> typeOf(each) == BigInteger.class)) {
            return failure();
        }
        return new Text(
                apply.arguments().stream()
                        .map(each -> (mayOverflow(each) ? "(long) " : "")
                                + text(each).at(operands))
                        .collect(Collectors.joining(operator)),
                level);
    }

    /** An inferred claim is proved without overflow, so its Java must not compute with a field as an int. */
    private boolean mayOverflow(Term operand) {
        return arguments == 0
                && (parts.of(operand).isPresent()
                        || operand instanceof Var
                        || (operand instanceof Apply choice && choice.is(Operator.ITE)))
                && (typeOf(operand) == int.class || typeOf(operand) == Integer.class);
    }

    /** A key or an index keeps its type. */
    private String argument(Term term) {
        arguments++;
        String java = text(term).java();
        arguments--;
        return java;
    }

    private Text negation(Term term) {
        if (term instanceof Apply equal && equal.is(Operator.EQ)) {
            return equality(equal.argument(0), equal.argument(1), false);
        }
        Text text = text(term);
        String opposite =
                text.java().replaceFirst(" != null$", " == null").replaceFirst("isPresent\\(\\)$", "isEmpty()");
        return parts.of(term).isPresent() && !opposite.equals(text.java()) && !parts.mimicsOptional(text.java())
                ? new Text(opposite, text.level())
                : atom("!" + text.at(Level.ATOM));
    }

    private Class<?> typeOf(Term term) {
        Key key = term instanceof Var variable ? keys.get(variable) : null;
        if (key != null) {
            return key.type();
        }
        if (term instanceof Apply choice && choice.is(Operator.ITE)) {
            // Java unboxes the branches only if their types differ
            List<Class<?>> types = List.of(typeOf(choice.argument(1)), typeOf(choice.argument(2)));
            return types.get(0) == types.get(1)
                    ? types.get(0)
                    : Stream.<Class<?>>of(Object.class, String.class, BigInteger.class, long.class)
                            .filter(types::contains)
                            .findFirst()
                            .orElse(int.class);
        }
        return parts.of(term).<Class<?>>map(StateAccessPaths.Part::type).orElse(int.class);
    }

    private boolean isObject(Term term) {
        return term.sort() instanceof Sort.Values || typeOf(term) == BigInteger.class || typeOf(term) == String.class;
    }

    private String object(Term term) {
        String java = text(term).at(Level.ATOM);
        return term.sort() == Sort.INT && !isObject(term) ? "java.math.BigInteger.valueOf(" + java + ")" : java;
    }

    /** From left to right: counts, the process that is counted, other processes, constants. */
    private static int weight(Term term) {
        if (Rewriting.contains(term, Bind.class::isInstance)) {
            return Integer.MAX_VALUE;
        }
        if (term.free().isEmpty()) {
            return Rewriting.functions(term).isEmpty() ? 0 : 1;
        }
        return term.free().contains(CandidateClause.R) ? 3 : 2;
    }

    private Text equality(Term left, Term right, boolean holds) {
        if (weight(left) < weight(right)) {
            return equality(/* left= */ right, /* right= */ left, holds);
        }
        Optional<Class<?>> kind = parts.caseOf(right);
        if (kind.isPresent()) {
            Text test = new Text(object(left) + " instanceof " + name(kind.get()), Level.COMPARISON);
            return holds ? test : atom("!" + test.at(Level.ATOM));
        }
        if (left.sort() instanceof Sort.Enumeration && typeOf(left) == Object.class) {
            return failure();
        }
        if (isObject(left) || isObject(right)) {
            return atom((holds ? "" : "!") + object(left) + ".equals(" + object(right) + ")");
        }
        boolean areBoxes = Stream.of(left, right)
                .map(this::typeOf)
                .allMatch(it -> it == Boolean.class || Number.class.isAssignableFrom(it));
        if (areBoxes && typeOf(left) == typeOf(right)) {
            return atom((holds ? "" : "!") + text(left).at(Level.ATOM) + ".equals("
                    + text(right).java() + ")");
        }
        // an Integer equals no Long
        return new Text(
                (areBoxes ? "(long) " : "")
                        + text(left).at(Level.SUM)
                        + (holds ? " == " : " != ")
                        + text(right).at(Level.SUM),
                Level.COMPARISON);
    }

    private Text order(Term small, Term large, String orEqual) {
        boolean isTurned = weight(small) < weight(large);
        Term left = isTurned ? large : small;
        Term right = isTurned ? small : large;
        String operator = (isTurned ? " >" : " <") + orEqual;
        return new Text(
                left.sort() != Sort.INT || isObject(left) || isObject(right)
                        ? object(left) + ".compareTo(" + object(right) + ")" + operator + "0"
                        : text(left).at(Level.SUM) + operator + text(right).at(Level.SUM),
                Level.COMPARISON);
    }

    private Text constant(Apply apply) {
        if (!apply.is(Shape.Kind.CONSTANT)) {
            return failure();
        }
        String name = ((Sort.Enumeration) apply.sort()).constants().get(((Shape) apply.symbol()).index());
        return name.startsWith("\"")
                ? atom(name)
                : parts.enumOf(apply.sort())
                        .map(type -> atom(name(type) + "." + name))
                        .orElseGet(this::failure);
    }

    private String name(Class<?> type) {
        named.add(type);
        return parts.name(type);
    }

    private String process(Term term) {
        if (!(term instanceof Var variable)) {
            return "g.at(" + text(term).java() + ")";
        }
        Key key = keys.get(variable);
        if (key != null) {
            return key.type() == RoundProcess.class ? key.java() : "g.at(" + key.java() + ")";
        }
        int index = scope.lastIndexOf(variable);
        return index < 0 || index >= VARIABLES.length() || term.sort() != Sort.PID
                ? failure().java()
                : VARIABLES.substring(index, index + 1);
    }

    /** A path of the part, or of a collection that holds it, at the arguments of the application. */
    private String path(String path, StateAccessPaths.Part part, Apply apply) {
        named.addAll(part.named());
        String owner = process(apply.argument(0));
        String java = path.replace("@", part.tense() == Tense.INITIAL ? "init.at(" + owner + ")" : owner);
        int first = 1;
        for (int i = 0; i < part.levels().size(); i++) {
            StateAccessPaths.Keys level = part.levels().get(i);
            List<Term> key =
                    apply.arguments().subList(first, first + level.variables().size());
            first += key.size();
            if (path.contains("#" + i)) {
                java = java.replace("#" + i, level.type().isRecord() ? wholeKey(key) : argument(key.get(0)));
            }
        }
        return java;
    }

    /** A record is a key only as it was bound, since its constructor might refuse other components. */
    private String wholeKey(List<Term> components) {
        Key key = components.get(0) instanceof Var first ? keys.get(first) : null;
        return key != null && key.whole().equals(components) && !key.java().equals(key.name())
                ? key.name()
                : failure().java();
    }

    private Text call(Function function, Apply apply) {
        Optional<StateAccessPaths.Part> part = parts.of(apply);
        if (part.isPresent()) {
            String java = path(part.get().path(), part.get(), apply);
            return new Text(java, java.endsWith(" != null") ? Level.COMPARISON : Level.ATOM);
        }
        if (apply.is(Function.N) || apply.is(Vocabulary.PHASE)) {
            return atom("g." + function.name() + "()");
        }
        if (apply.is(QuorumSystem.MEMBER) && !testedSet.isEmpty()) {
            return atom(testedSet + ".contains(" + text(apply.argument(0)).java() + ")");
        }
        if (apply.is(Vocabulary.ALIVE)) {
            return atom("g.alive(" + process(apply.argument(0)) + ")");
        }
        if (apply.is(Function.NUMBER) || apply.is(Function.POSITION)) {
            return atom(process(apply.argument(0)) + (apply.is(Function.NUMBER) ? ".id().index()" : ".position()"));
        }
        lacksProcess |= scope.isEmpty();
        if (apply.is(Vocabulary.COORDINATOR) || apply.is(Function.IN_TURN)) {
            Term number = apply.argument(0);
            return atom((apply.is(Function.IN_TURN) ? "p.inTurn(" : "p.rotating(")
                    + (typeOf(number) == long.class ? "(int) " : "")
                    + argument(number) + ")");
        }
        if (function.role() != Role.PARAMETER || apply.arity() != 0) {
            return failure();
        }
        Optional<JavaAccess.FieldRead> parameter = parts.access().parameter(Vocabulary.fieldOf(function));
        parameter.ifPresent(read -> named.addAll(read.named()));
        return parameter.map(read -> atom(read.java())).orElseGet(this::failure);
    }

    private Text bound(Binder binder, List<Var> open, Term body) {
        if (open.isEmpty()) {
            return text(body);
        }
        Optional<KeyRange> range = KeyRange.of(binder, open, body, parts);
        if (range.isPresent()) {
            return ranged(binder, open, range.get());
        }
        Var variable = open.get(0);
        boolean isKey = declareProcess(variable);
        String method = binder == Binder.COUNT ? "count" : binder == Binder.EXISTS ? "exists" : "forAll";
        String java = "g." + method + "(" + process(variable) + " -> "
                + bound(binder, open.subList(1, open.size()), body).java() + ")";
        if (isKey) {
            keys.remove(variable);
        } else {
            scope.remove(scope.size() - 1);
        }
        return atom(java);
    }

    /** Whether the process is the key of a clause, and so is called k. */
    private boolean declareProcess(Var variable) {
        boolean isKey = variable.sort() == Sort.PID && variable.name().equals("k");
        if (isKey) {
            declare(List.of(variable), RoundProcess.class, List.of());
        } else {
            scope.add(variable);
        }
        return isKey;
    }

    private String declare(List<Var> variables, Class<?> type, List<Class<?>> components) {
        int index = (int) keys.values().stream().map(Key::name).distinct().count();
        if (index >= KEYS.length() || variables.stream().anyMatch(keys::containsKey)) {
            return failure().java();
        }
        String name = KEYS.substring(index, index + 1);
        for (int i = 0; i < variables.size(); i++) {
            RecordComponent component = type.isRecord() ? type.getRecordComponents()[i] : null;
            keys.put(
                    variables.get(i),
                    component == null
                            ? new Key(name, type, name, variables)
                            : new Key(name + "." + component.getName() + "()", components.get(i), name, variables));
        }
        return name;
    }

    /** A quantifier over keys is a stream of them, after the tests that the collection exists. */
    private Text ranged(Binder binder, List<Var> open, KeyRange range) {
        boolean isAll = binder == Binder.FOR_ALL;
        String source;
        boolean isIndex = range.source().sort() == Sort.INT;
        boolean isMap = false;
        if (isIndex) {
            source = "java.util.stream.IntStream.range(0, " + argument(range.source()) + ")";
        } else {
            StateAccessPaths.Part has = parts.of(range.source()).orElseThrow();
            source = path(has.innermost().collection(), has, (Apply) range.source());
            isMap = has.innermost().isMap();
        }
        Text stream;
        if (!isIndex && range.inside() instanceof Literal) {
            stream = new Text(source + (isAll ? ".size() == 0" : ".size() > 0"), Level.COMPARISON);
        } else {
            String name = declare(range.variables(), range.type(), range.components());
            stream = atom(source + (isIndex ? "" : isMap ? ".keySet().stream()" : ".stream()")
                    + (isAll ? ".allMatch(" : ".anyMatch(") + name + " -> "
                    + bound(binder, open.subList(range.variables().size(), open.size()), range.inside())
                            .java()
                    + ")");
            range.variables().forEach(keys::remove);
        }
        if (range.outside() instanceof Literal) {
            return stream;
        }
        Level level = isAll ? Level.OR : Level.AND;
        return new Text(text(range.outside()).at(level) + (isAll ? " || " : " && ") + stream.java(), level);
    }

    private Optional<Text> subset(Bind bind) {
        List<Term> sides = bind.body().operands(Operator.OR);
        if (!bind.is(Binder.FOR_ALL) || sides.size() != 2) {
            return Optional.empty();
        }
        List<Var> outer = bind.variables().subList(0, bind.variables().size() - 1);
        Var element = bind.variables().get(outer.size());
        List<Term> members = List.of(Terms.not(sides.get(0)), sides.get(1));
        if (typeOf(members.get(0)) != typeOf(members.get(1))
                || outer.stream().anyMatch(it -> it.sort() != Sort.PID)
                || !members.stream().allMatch(each -> isMembership(each, element))) {
            return Optional.empty();
        }
        scope.addAll(outer);
        List<String> sets = members.stream()
                .map(each -> {
                    StateAccessPaths.Part set = parts.of(each).orElseThrow();
                    return path(set.innermost().collection(), set, (Apply) each);
                })
                .toList();
        String java = typeOf(members.get(0)) == PidSet.class
                ? sets.get(0) + ".isSubsetOf(" + sets.get(1) + ")"
                : sets.get(1) + ".containsAll(" + sets.get(0) + ")";
        for (int i = outer.size() - 1; i >= 0; i--) {
            java = "g.forAll(" + process(outer.get(i)) + " -> " + java + ")";
            scope.remove(scope.size() - 1);
        }
        return Optional.of(atom(java));
    }

    private boolean isMembership(Term term, Var element) {
        return parts.of(term).filter(StateAccessPaths.Part::isSet).isPresent()
                && term instanceof Apply apply
                && apply.arity() == 2
                && apply.argument(1).equals(element)
                && !apply.argument(0).free().contains(element);
    }
}
