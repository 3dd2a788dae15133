package dev.earshot.specs.engine.loading;

import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StatementLog.MethodId;
import dev.earshot.specs.engine.loading.MethodCode.Instruction;
import dev.earshot.specs.engine.loading.MethodCode.Kind;
import dev.earshot.specs.engine.loading.MethodCode.Member;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the methods and lambdas of one class that take the {@code Spec} of an algorithm and can state something in it. */
final class SpecMethods {
    private static final String SPEC = Spec.class.descriptorString();
    private static final String PROTOCOL = Spec.class.getPackageName().replace('.', '/') + "/lockstep/Protocol";
    private static final String SPECIFY = "specify";

    /** The methods of {@code Spec} that take no argument and give nothing through which to state. */
    private static final Set<String> GETTERS = Set.of(
            "claims", "constraints", "given", "assumptions", "enforced", "guides", "synchrony", "agreesOnOutput");

    private final ClaimSubject subject;
    private final CompiledClass holder;
    private final Function<Class<?>, Optional<CompiledClass>> files;

    SpecMethods(ClaimSubject subject, CompiledClass holder, Function<Class<?>, Optional<CompiledClass>> files) {
        this.subject = subject;
        this.holder = holder;
        this.files = files;
    }

    List<ClaimSource> find() {
        List<ClaimSource> found = new ArrayList<>();
        for (MethodCode method : holder.methods()) {
            if (!method.isSynthetic() && canState(holder, method) && subject.owns(subjectOf(method), holder)) {
                found.add(source(holder, method, ClaimSource.nameOf(holder.name(), method.name())));
            }
            if (!method.name().equals("$deserializeLambda$")) {
                method.all(Kind.LAMBDA).forEach(site -> lambda(method, site).ifPresent(found::add));
            }
        }
        holder.type().ifPresent(type -> found.addAll(orElse(() -> inherited(type), List.of())));
        return found;
    }

    /** Whether it does more with a {@code Spec}, from a parameter or a field, than to read it or to store it. */
    private static boolean canState(CompiledClass owner, MethodCode method) {
        List<String> parameters = method.parameters();
        List<Integer> variables = IntStream.range(0, parameters.size())
                .filter(i -> parameters.get(i).equals(SPEC))
                .mapToObj(method::variableOf)
                .toList();
        List<Instruction> code = method.code();
        return IntStream.range(1, code.size()).anyMatch(i -> {
            Instruction it = code.get(i - 1);
            boolean isSpec =
                    it.kind() == Kind.LOAD ? variables.contains(it.operand()) : readsSpec(it) && !owner.makesSpec();
            return isSpec && !isHarmless(code.get(i));
        });
    }

    private static boolean readsSpec(Instruction it) {
        return it.kind() == Kind.READ && it.member().descriptor().equals(SPEC);
    }

    private static boolean isHarmless(Instruction use) {
        Member member = use.member();
        return use.kind() == Kind.WRITE
                || use.kind() == Kind.RETURN
                || (member.owner().equals(Spec.class.getName())
                        && member.descriptor().startsWith("()")
                        && GETTERS.contains(member.name()));
    }

    /** The {@code P} of its {@code Spec}; if that is raw, the {@code P} of the class. */
    private List<Class<?>> subjectOf(MethodCode method) {
        Stream<Member> fields =
                method.code().stream().filter(SpecMethods::readsSpec).map(Instruction::member);
        return subjectAmong(() -> Stream.concat(
                Stream.concat(parametersOf(method), fields.flatMap(it -> typeOf(it).stream()))
                        .filter(SpecMethods::isGenericSpec),
                holder.type().stream()));
    }

    private static boolean isGenericSpec(Type type) {
        return type instanceof ParameterizedType generic && generic.getRawType() == Spec.class;
    }

    private Optional<Type> typeOf(Member field) {
        return holder.type().flatMap(it -> CompiledClass.load(field.owner(), it.getClassLoader())).stream()
                .flatMap(owner -> SpecificationLookup.hierarchy(owner).stream())
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(it -> it.getName().equals(field.name()))
                .map(Field::getGenericType)
                .findFirst();
    }

    /**
     * A lambda has no generic signature, so the field that keeps it or the method that makes it tells its {@code P}. A
     * lambda that captures a {@code Spec} is a part of that method.
     */
    private Optional<ClaimSource> lambda(MethodCode maker, Instruction site) {
        Optional<MethodCode> body = holder.methods().stream()
                .filter(it -> it.isSynthetic() && site.member().owner().equals(holder.name()) && it.is(site.member()))
                .filter(it -> !site.captured().contains(SPEC) && it.parameters().contains(SPEC) && canState(holder, it))
                .findFirst();
        if (body.isEmpty()) {
            return Optional.empty();
        }
        Optional<Member> field = maker.nextWrite(site);
        MethodCode outer = outermost(maker);
        List<Class<?>> kept = subjectAmong(() -> Stream.concat(field.flatMap(this::typeOf).stream(), resultOf(outer)));
        // such a lambda is an argument of Protocol.of or withClaims, and so the specification of another protocol
        boolean isGiven = kept.isEmpty() && holder.used().contains(PROTOCOL);
        List<Class<?>> bounds = kept.isEmpty() ? subjectAmong(() -> parametersOf(outer)) : kept;
        String name = field.filter(any -> outer.name().startsWith("<"))
                .map(Member::name)
                .orElse(outer.name());
        return body.filter(any -> !isGiven && subject.owns(bounds, holder))
                .map(it -> source(holder, it, ClaimSource.nameOf(holder.name(), name)));
    }

    private Stream<Type> parametersOf(MethodCode method) {
        return holder.reflected(method).stream().flatMap(it -> Stream.of(it.getGenericParameterTypes()));
    }

    private Stream<Type> resultOf(MethodCode method) {
        return holder.reflected(method).stream()
                .flatMap(it -> it instanceof Method known ? Stream.of(known.getGenericReturnType()) : Stream.empty());
    }

    /** The {@code P} of the first type that has one; none if reflection fails. */
    private static List<Class<?>> subjectAmong(Supplier<Stream<Type>> types) {
        return orElse(
                () -> types.get()
                        .map(TypeBindings::subjectWithin)
                        .filter(it -> !it.isEmpty())
                        .findFirst()
                        .orElse(List.of()),
                List.of());
    }

    /** The method in whose text a lambda stands. */
    private MethodCode outermost(MethodCode method) {
        return holder.methods().stream()
                .filter(it ->
                        method.isSynthetic() && !it.equals(method) && !it.name().equals("$deserializeLambda$"))
                .filter(it -> it.all(Kind.LAMBDA).anyMatch(site -> method.is(site.member())))
                .findFirst()
                .map(this::outermost)
                .orElse(method);
    }

    /**
     * The methods of generic supertypes that this class binds to the algorithm: {@code specify}, and those that it
     * overrides. The others are a library, of which it takes what it wants.
     */
    private List<ClaimSource> inherited(Class<?> type) {
        TypeBindings bindings = new TypeBindings(type);
        Set<Class<?>> hierarchy = SpecificationLookup.hierarchy(type);
        List<ClaimSource> found = new ArrayList<>();
        for (Class<?> base : hierarchy) {
            if (base == type || base.getTypeParameters().length == 0) {
                continue;
            }
            for (Method method : base.getDeclaredMethods()) {
                if (!isBoundHere(method, bindings)) {
                    continue;
                }
                boolean isOverridden = hierarchy.stream().anyMatch(below -> overrides(below, method));
                String own = ClaimSource.nameOf(holder.name(), method.getName());
                String declared = ClaimSource.nameOf(base.getName(), method.getName());
                if (isOverridden) {
                    add(method, found, declared, own);
                } else if (method.getName().equals(SPECIFY) && Specification.class.isAssignableFrom(type)) {
                    add(method, found, own, declared);
                }
            }
        }
        return found;
    }

    private boolean isBoundHere(Method method, TypeBindings bindings) {
        return Stream.of(method.getGenericParameterTypes())
                .filter(SpecMethods::isGenericSpec)
                .anyMatch(spec -> !subject.isNamedBy(TypeBindings.subjectOf(spec))
                        && subject.owns(
                                bindings.bounds(((ParameterizedType) spec).getActualTypeArguments()[0]), holder));
    }

    private static boolean overrides(Class<?> below, Method method) {
        return below != method.getDeclaringClass()
                && method.getDeclaringClass().isAssignableFrom(below)
                && Stream.of(below.getDeclaredMethods())
                        .filter(it -> !it.isBridge())
                        .anyMatch(it -> it.getName().equals(method.getName())
                                && List.of(it.getParameterTypes()).equals(List.of(method.getParameterTypes())));
    }

    private void add(Method method, List<ClaimSource> found, String... names) {
        Member member = new Member("", method.getName(), CompiledClass.descriptorOf(method));
        files.apply(method.getDeclaringClass())
                .ifPresent(base -> base.methods().stream()
                        .filter(it -> it.is(member) && canState(base, it))
                        .forEach(it -> found.add(source(base, it, names))));
    }

    private static ClaimSource source(CompiledClass owner, MethodCode method, String... names) {
        return new ClaimSource(
                List.of(names),
                owner.place(method.line()),
                owner.type().map(type -> new MethodId(type, method.name(), method.descriptor())),
                mayStateNothing(owner, method));
    }

    /** Whether it only passes the {@code Spec} on, or its caller's arguments may select its claims. */
    private static boolean mayStateNothing(CompiledClass owner, MethodCode method) {
        return method.all(Kind.JUMP).findAny().isEmpty()
                || method.parameters().stream().anyMatch(it -> !it.equals(SPEC))
                || (!method.isStatic()
                        && orElse(
                                () -> owner.type()
                                        .filter(SpecMethods::hasFields)
                                        .isPresent(),
                                false));
    }

    /** Whether two instances of the class can differ. */
    static boolean hasFields(Class<?> type) {
        return Stream.of(type.getDeclaredFields()).anyMatch(it -> !Modifier.isStatic(it.getModifiers()))
                || (type.getSuperclass() != null && hasFields(type.getSuperclass()));
    }

    /** Reflection fails on a class whose signatures name a library that is absent. */
    static <T> T orElse(Supplier<T> reflection, T unknown) {
        try {
            return reflection.get();
        } catch (LinkageError | TypeNotPresentException e) {
            return unknown;
        }
    }
}
