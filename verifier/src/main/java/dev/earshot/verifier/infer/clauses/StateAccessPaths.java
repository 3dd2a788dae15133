package dev.earshot.verifier.infer.clauses;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The functions of the state, whatever its modifiers, each with its Java and the condition under which it exists. */
public final class StateAccessPaths {
    private static final Var OWNER = Var.fresh("p", Sort.PID);

    /**
     * The keys or indices of one collection.
     *
     * @param variables one, or one for each component of a record
     * @param type of a key, as declared
     * @param components the types of those of a record
     * @param has over the variables and those of the owner: that there is an entry
     * @param collection its Java, like a path
     * @param length of a list or array
     * @param isRaw whether Java has forgotten the type of the keys
     */
    record Keys(
            List<Var> variables,
            Class<?> type,
            List<Class<?>> components,
            Term has,
            String collection,
            boolean isMap,
            Optional<Term> length,
            boolean isRaw) {
        /** The declared types of the key, or of its components, that have this sort. */
        Stream<Class<?>> typesOf(Sort sort) {
            return IntStream.range(0, variables.size())
                    .filter(i -> variables.get(i).sort().equals(sort))
                    .mapToObj(i -> type.isRecord() ? components.get(i) : type);
        }
    }

    /**
     * One function of the state.
     *
     * @param path its Java, with an at sign for the process, and #0, #1 and so on for the keys
     * @param type as declared
     * @param levels the collections that it is in, the outermost first
     * @param guard over the process and the keys; where it is false, the Java throws
     * @param record the path of the record of which it is a component, or nothing
     * @param named the fields and classes that must be accessible to its Java
     */
    record Part(
            Function function,
            String path,
            Class<?> type,
            Tense tense,
            List<Keys> levels,
            Term guard,
            Optional<String> record,
            List<AnnotatedElement> named) {
        boolean isSet() {
            return type == PidSet.class || type == Set.class;
        }

        /** Whether it says that a key is in a set or map. */
        boolean isMembership() {
            return !levels.isEmpty() && innermost().has() instanceof Apply has && has.is(function);
        }

        boolean isLength() {
            return function.name().contains(Layout.Keyed.LENGTH) && function.result() == Sort.INT;
        }

        Keys innermost() {
            return levels.get(levels.size() - 1);
        }

        /** What its Java yields. The function of a length is free to be negative where the list is empty. */
        Term at(List<Term> arguments) {
            Term value = Terms.apply(function, arguments);
            Term zero = Terms.integer(0);
            return isLength() ? Terms.ite(Terms.le(zero, value), value, zero) : value;
        }

        /** A term over the process and the keys, with these in place of the first ones. */
        Term instance(Term term, List<Term> given) {
            List<Var> arguments = arguments(levels);
            Map<Var, Term> values = new HashMap<>();
            for (int i = 0; i < given.size(); i++) {
                values.put(arguments.get(i), given.get(i));
            }
            return Rewriting.substitute(term, values);
        }

        Term guardAt(List<Term> given) {
            return Terms.and(instance(guard, given).operands(Operator.AND).stream()
                    .filter(it -> !isRangeOfProcesses(it) && !it.equals(Terms.lt(Terms.integer(0), Terms.n())))
                    .toList());
        }
    }

    private static List<Var> arguments(List<Keys> levels) {
        return Stream.concat(Stream.of(OWNER), levels.stream().flatMap(it -> it.variables().stream()))
                .toList();
    }

    /** Whether it only says that the number of a process is at least 0, or less than n. */
    private static boolean isRangeOfProcesses(Term test) {
        return test instanceof Apply order
                && order.arguments().stream()
                        .filter(it -> it instanceof Apply number
                                && (number.is(Function.NUMBER) || number.is(Function.POSITION)))
                        .anyMatch(it ->
                                test.equals(Terms.le(Terms.integer(0), it)) || test.equals(Terms.lt(it, Terms.n())));
    }

    /** The last conjunct of a guard, or true. */
    static Term innermost(Term guard) {
        List<Term> guards = guard.operands(Operator.AND);
        return guards.isEmpty() ? Literal.TRUE : guards.get(guards.size() - 1);
    }

    private final Class<?> type;
    private final JavaAccess access;
    private final Map<Function, Part> parts = new LinkedHashMap<>();
    private final Map<Term, Class<?>> cases = new HashMap<>();
    private final Set<String> components = new HashSet<>();

    /** The initial value of a field is a part only if the specification speaks of it. */
    public StateAccessPaths(Protocol<?> protocol, RoundSystem system) {
        this.type = protocol.type();
        this.access = new JavaAccess(type);
        for (Tense tense : List.of(Tense.NOW, Tense.INITIAL)) {
            for (int i = 0; i < system.variables().size(); i++) {
                Field field = protocol.fields().fields().get(i);
                Layout layout = system.variables().get(i).layout();
                if (tense == Tense.INITIAL
                        && layout.functions().stream().map(tense::of).noneMatch(system::speaksOf)) {
                    continue;
                }
                SequencePart part = ProtocolStructure.owners(protocol).get(i);
                String owner = "@" + part.prefix().replaceAll("(\\w+)\\.", ".$1()");
                Place place = new Place(tense, List.of(), Literal.TRUE, false, Optional.empty(), List.of());
                if (field.getDeclaringClass() == DecidingProcess.class && layout instanceof Layout.Maybe decision) {
                    Term decided = add(decision.present(), owner + ".decided()", boolean.class, place);
                    walk(decision.content(), owner + ".decision()", place.where(decided));
                } else {
                    field(layout, owner, part.type(), field, place);
                }
            }
        }
    }

    /** A place is raw behind a cast to a generic class, where Java forgets the type arguments. */
    private record Place(
            Tense tense,
            List<Keys> levels,
            Term guard,
            boolean isRaw,
            Optional<String> record,
            List<AnnotatedElement> named) {
        Place naming(List<? extends AnnotatedElement> more) {
            return new Place(
                    tense,
                    levels,
                    guard,
                    isRaw,
                    record,
                    Stream.<AnnotatedElement>concat(named.stream(), more.stream())
                            .toList());
        }

        Place castTo(Class<?> type) {
            return new Place(tense, levels, guard, isRaw || type.getTypeParameters().length > 0, record, named)
                    .naming(List.of(type));
        }

        Place where(Term condition) {
            return new Place(tense, levels, Terms.and(guard, condition), isRaw, record, named);
        }

        Place inRecord(String path) {
            return new Place(tense, levels, guard, isRaw, Optional.of(path), named);
        }

        Place keyed(Keys keys) {
            return new Place(
                            tense,
                            Stream.concat(levels.stream(), Stream.of(keys)).toList(),
                            guard,
                            isRaw,
                            Optional.empty(),
                            named)
                    .naming(List.of(keys.type()));
        }

        Term apply(Function now, List<Var> key) {
            return Terms.apply(
                    tense.of(now),
                    Stream.<Term>concat(arguments(levels).stream(), key.stream())
                            .toList());
        }
    }

    /** What code in the package of the algorithm calls a class. */
    public static String name(Class<?> named, Class<?> from) {
        String name = Objects.requireNonNullElse(named.getCanonicalName(), named.getName());
        String home = from.getPackageName();
        return !home.isEmpty() && named.getPackageName().equals(home) ? name.substring(home.length() + 1) : name;
    }

    public String name(Class<?> named) {
        return name(named, type);
    }

    Collection<Part> all() {
        return parts.values();
    }

    /** The part that the term reads, if it is just that, and no length. */
    Optional<Part> of(Term term) {
        return applied(term).filter(part -> !part.isLength());
    }

    /** The application of the function for a length, if the term is that length. */
    Optional<Apply> lengthOf(Term term) {
        return term instanceof Apply choice && choice.is(Operator.ITE) && choice.argument(1) instanceof Apply length
                ? applied(length)
                        .filter(part -> part.at(length.arguments()).equals(term))
                        .map(part -> length)
                : Optional.empty();
    }

    /** Whether some array always has this length. */
    boolean isFixedLength(Term length) {
        return all().stream()
                .flatMap(part -> part.levels().stream())
                .anyMatch(level -> level.length().equals(Optional.of(length)));
    }

    boolean isMembership(Function function) {
        Part part = parts.get(function);
        return part != null && part.isMembership();
    }

    /** The part whose function the term applies. */
    Optional<Part> applied(Term term) {
        return term instanceof Apply apply && apply.symbol() instanceof Function function
                ? Optional.ofNullable(parts.get(function))
                : Optional.empty();
    }

    /** The enum whose constants the sort has, if a part or a key is of it. */
    Optional<Class<?>> enumOf(Sort sort) {
        return all().stream()
                .flatMap(part -> Stream.<Class<?>>concat(
                        part.function().result().equals(sort) ? Stream.of(part.type()) : Stream.empty(),
                        part.levels().stream().flatMap(level -> level.typesOf(sort))))
                .filter(Class::isEnum)
                .findFirst();
    }

    /** The case of a sealed type that a constant stands for. */
    Optional<Class<?>> caseOf(Term constant) {
        return Optional.ofNullable(cases.get(constant));
    }

    /** That all parts exist which the term reads of its free variables. */
    public Term guard(Term term) {
        List<Term> guards = new ArrayList<>();
        if (term instanceof Apply apply) {
            apply.arguments().forEach(argument -> guards.add(guard(argument)));
            applied(term).ifPresent(part -> guards.add(part.guardAt(apply.arguments())));
        } else if (term instanceof Bind bind) {
            guard(bind.body()).operands(Operator.AND).stream()
                    .filter(each -> term.free().containsAll(each.free()))
                    .forEach(guards::add);
        }
        return Terms.and(guards);
    }

    /** Whether the Java may read a component of a record that is named like a method of {@code Optional}. */
    boolean mimicsOptional(String java) {
        return components.stream()
                .anyMatch(it -> it.matches("isPresent|isEmpty|get(AsInt|AsLong)?") && java.contains("." + it + "()"));
    }

    /** How Java reads fields and parameters. */
    public JavaAccess access() {
        return access;
    }

    /** The fields and classes that the Java of some part names, and the classes of its values. */
    public Set<AnnotatedElement> named() {
        Set<AnnotatedElement> named = new LinkedHashSet<>(cases.values());
        for (Part part : all()) {
            named.addAll(part.named());
            named.add(part.type());
            part.levels().forEach(level -> named.addAll(level.components()));
        }
        return named;
    }

    private Term add(Function now, String path, Class<?> declared, Place place) {
        Function function = place.tense().of(now);
        Part part = new Part(
                function, path, declared, place.tense(), place.levels(), place.guard(), place.record(), place.named());
        parts.put(function, part);
        return part.at(List.copyOf(arguments(place.levels())));
    }

    private String typed(String path, Class<?> declared, Place place) {
        String cast = "((" + name(declared) + ") ";
        return place.isRaw() && !declared.isPrimitive() && !path.startsWith(cast) ? cast + path + ")" : path;
    }

    private void walk(Layout layout, String path, Place place) {
        if (layout instanceof Layout.Plain plain) {
            add(
                    plain.function(),
                    plain.function().result() instanceof Sort.Values ? path : typed(path, plain.type(), place),
                    plain.type(),
                    place);
        } else if (layout instanceof Layout.Maybe maybe) {
            Term present =
                    add(maybe.present(), path + (maybe.optional() ? ".isPresent()" : " != null"), boolean.class, place);
            walk(maybe.content(), maybe.optional() ? path + ".get()" : path, place.where(present));
        } else if (layout instanceof Layout.Product product) {
            product(product, typed(path, product.type(), place), place.naming(List.of(product.type())));
        } else if (layout instanceof Layout.Choice choice) {
            Term kind = add(choice.kind(), path, Object.class, place);
            for (Layout.Case each : choice.cases()) {
                Term constant = Terms.constant(
                        (Sort.Enumeration) kind.sort(), each.type().getSimpleName());
                cases.put(constant, each.type());
                walk(
                        each.layout(),
                        "((" + name(each.type()) + ") " + path + ")",
                        place.where(Terms.eq(kind, constant)).castTo(each.type()));
            }
        } else {
            collection(layout, path, place);
        }
    }

    private void product(Layout.Product product, String path, Place place) {
        Class<?> whole = product.type();
        for (int i = 0; i < product.components().size(); i++) {
            Layout component = product.components().get(i);
            if (whole.isRecord()) {
                components.add(whole.getRecordComponents()[i].getName());
                walk(component, path + "." + whole.getRecordComponents()[i].getName() + "()", place.inRecord(path));
            } else if (whole == OptionalInt.class || whole == OptionalLong.class) {
                if (component instanceof Layout.Maybe maybe) {
                    Term present = add(maybe.present(), path + ".isPresent()", boolean.class, place);
                    if (maybe.content() instanceof Layout.Plain number) {
                        boolean isInt = whole == OptionalInt.class;
                        add(
                                number.function(),
                                path + (isInt ? ".getAsInt()" : ".getAsLong()"),
                                isInt ? int.class : long.class,
                                place.where(present));
                    }
                }
            } else if (!ObjectReflection.isOfJdk(whole)) {
                field(
                        component,
                        path,
                        whole,
                        ObjectReflection.of(whole).fields().get(i),
                        place);
            }
        }
    }

    private void field(Layout layout, String object, Class<?> ofObject, Field field, Place place) {
        if (access.canBeOpened(field)) {
            JavaAccess.FieldRead read = access.read(object, ofObject, field);
            Place inside = read.through() == ofObject ? place : place.castTo(read.through());
            walk(layout, read.java(), inside.naming(read.named()));
        }
    }

    private void collection(Layout layout, String path, Place place) {
        String key = "#" + place.levels().size();
        List<Var> process = List.of(Var.fresh("k", Sort.PID));
        if (layout instanceof Layout.Members members) {
            Term has = place.apply(members.function(), process);
            Keys keys = new Keys(process, Pid.class, List.of(), has, path, false, Optional.empty(), false);
            add(members.function(), path + ".contains(" + key + ")", PidSet.class, place.keyed(keys));
        } else if (layout instanceof Layout.Table table) {
            Keys keys = new Keys(process, Pid.class, List.of(), Literal.TRUE, path, true, Optional.empty(), false);
            walk(table.content(), path + ".get(" + key + ")", place.keyed(keys));
        } else if (layout instanceof Layout.Keyed keyed && keyed.origin().isIndexed()) {
            indexed(keyed, path, key, place);
        } else if (layout instanceof Layout.Keyed keyed) {
            keyType(keyed.key()).ifPresent(keyType -> keyed(keyed, keyType, path, key, place));
        }
    }

    private void indexed(Layout.Keyed layout, String path, String key, Place place) {
        boolean isArray = layout.type().isArray();
        Term length = layout.length()
                .orElseGet(() -> add(layout.extent(), path + (isArray ? ".length" : ".size()"), int.class, place));
        // a queue has no method that takes an index
        if (isArray || List.class.isAssignableFrom(layout.type())) {
            Var index = Var.fresh("k", Sort.INT);
            Term has = Terms.and(Terms.le(Terms.integer(0), index), Terms.lt(index, length));
            Keys keys = new Keys(List.of(index), int.class, List.of(), has, path, false, Optional.of(length), false);
            String element = path + (isArray ? "[" + key + "]" : ".get(" + key + ")");
            Class<?> declared = isArray ? layout.type().getComponentType() : Object.class;
            layout.content()
                    .map(content -> content instanceof Layout.Plain plain && declared.isPrimitive()
                            ? new Layout.Plain(plain.function(), declared)
                            : content)
                    .ifPresent(
                            content -> walk(content, element, place.keyed(keys).where(has)));
        }
    }

    /** The class of a key that is one function, or a record of such. */
    private static Optional<Class<?>> keyType(Layout key) {
        if (key instanceof Layout.Plain plain) {
            return Optional.of(plain.type());
        }
        return key instanceof Layout.Product product
                        && product.type().isRecord()
                        && !product.components().isEmpty()
                        && product.components().stream().allMatch(Layout.Plain.class::isInstance)
                ? Optional.of(product.type())
                : Optional.empty();
    }

    private void keyed(Layout.Keyed layout, Class<?> keyType, String path, String key, Place place) {
        List<Var> variables = layout.key().functions().stream()
                .map(it -> Var.fresh("k", it.result()))
                .toList();
        List<Class<?>> types = new ArrayList<>();
        if (layout.key() instanceof Layout.Product product) {
            for (RecordComponent component : keyType.getRecordComponents()) {
                components.add(component.getName());
                Class<?> resolved = ((Layout.Plain) product.components().get(types.size())).type();
                types.add(component.getType().isPrimitive() ? component.getType() : resolved);
            }
        }
        boolean isMap = layout.content().isPresent();
        Term has = place.apply(layout.extent(), variables);
        Place entry =
                place.keyed(new Keys(variables, keyType, types, has, path, isMap, Optional.empty(), place.isRaw()));
        add(
                layout.extent(),
                path + (isMap ? ".containsKey(" : ".contains(") + key + ")",
                isMap ? boolean.class : Set.class,
                entry);
        layout.content().ifPresent(content -> walk(content, path + ".get(" + key + ")", entry.where(has)));
    }
}
