package dev.earshot.runtime.identity;

import dev.earshot.specs.Condition;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.MethodBody;
import dev.earshot.specs.engine.loading.Operand;
import dev.earshot.specs.engine.loading.Operand.Access;
import dev.earshot.specs.engine.loading.Operand.CallSite;
import dev.earshot.specs.engine.loading.Operation;
import dev.earshot.specs.engine.loading.RecordingCalls;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes all {@linkplain AuthorsClass author's code} that can run, given the classes of which objects occur.
 *
 * <p>A method can run if code that can run calls it, or if it is a {@linkplain Callbacks callback} of an object. A class
 * that is initialised adds its {@linkplain StaticInitialiser static initialiser}. Parts are written in the order in which
 * they are found, and classes are numbered in that order. So code that cannot run changes nothing, not even by
 * renumbering lambdas and anonymous classes, and the first part that differs between two versions is one that was edited.
 *
 * <p><b>The recipe is frozen</b>, here and in the classes that this one uses: see {@code docs/formats/identity.md}.
 */
final class ReachableInstructions {
    /**
     * A class's header, a method with its lambdas, or an initialiser.
     *
     * @param name for people, as in {@code Bid.update}
     */
    record Part(String name, String text) {}

    private record Call(Class<?> owner, String signature) {}

    private record Field(Class<?> owner, String name) {}

    private static final Pattern CLASS_NAME = Pattern.compile("L([^;]+);");

    private final Function<Class<?>, Optional<AuthorsClass>> classes;
    private final List<Part> parts = new ArrayList<>();
    private final Deque<Supplier<Part>> unwritten = new ArrayDeque<>();
    private final Set<List<Object>> found = new HashSet<>();
    private final Map<Class<?>, Integer> numbers = new HashMap<>();
    private final Map<Field, Integer> captured = new HashMap<>();
    private final Set<Class<?>> instantiated = new LinkedHashSet<>();
    private final Set<Call> dispatched = new LinkedHashSet<>();
    private final Set<Field> read = new HashSet<>();
    private final Map<Class<?>, String> unreadable = new LinkedHashMap<>();

    /** Takes the code of each class from this function, which is empty where {@link AuthorsClass#of} is. */
    ReachableInstructions(Function<Class<?>, Optional<AuthorsClass>> classes) {
        this.classes = classes;
    }

    /** Writes what has been added, and all that it leads to. Returns all parts so far. */
    List<Part> close() {
        while (!unwritten.isEmpty()) {
            parts.add(unwritten.remove().get());
        }
        return List.copyOf(parts);
    }

    /** The classes that have no file, each with the cause. */
    Map<Class<?>, String> unreadable() {
        return unreadable;
    }

    /** Whether written code reads the field of this name that the class declares. */
    boolean reads(Class<?> owner, String field) {
        return read.contains(new Field(owner, field));
    }

    /** Adds that objects of the class occur. Of Earshot's classes, only an algorithm is noted, by name and revision. */
    void addObjects(Class<?> type) {
        if (AuthorsClass.of(type).isEmpty()) {
            if (RoundProcess.class.isAssignableFrom(type)) {
                once(List.of(type), () -> new Part(type.getSimpleName(), nameOf(type)));
            }
        } else if (instantiated.add(type)) {
            initialise(type);
            Callbacks.of(type).forEach(signature -> addMethod(type, signature));
            for (Call call : dispatched) {
                if (call.owner.isAssignableFrom(type)) {
                    addMethod(type, call.signature);
                }
            }
        }
    }

    /** Adds a constructor, or each declaration of a method in the class and its supertypes. */
    void addMethod(Class<?> type, String signature) {
        for (AuthorsClass owner : authors(signature.startsWith("<") ? List.of(type) : AuthorsClass.lineage(type))) {
            owner.method(signature)
                    .filter(method -> !method.code().isEmpty())
                    .ifPresent(method -> addCode(owner, method.name(), method));
        }
    }

    /**
     * Adds the lambdas that an object may be, since the JVM tells only the class that made it and its interface. Those
     * in claims are left out.
     */
    void addLambdas(AuthorsClass maker, Class<?> implemented) {
        once(List.of(maker.type(), implemented), () -> {
            Stream<CallSite> sites = maker.body().methods().entrySet().stream()
                    .filter(it -> !it.getValue().isNumbered() && !Callbacks.changesNoResult(it.getKey()))
                    .filter(it -> !it.getValue().name().equals("$deserializeLambda$"))
                    .flatMap(it -> sites(maker, it.getValue(), implemented))
                    .filter(site -> site.descriptor().endsWith(")" + implemented.descriptorString()));
            return new Part(
                    "a lambda of " + maker.shortName(),
                    sites.map(site -> operand(maker, site)).collect(Collectors.joining("\n")));
        });
    }

    /** A mailbox takes a condition too, so one that a process holds need not be part of a claim. */
    private static Stream<CallSite> sites(AuthorsClass owner, MethodBody method, Class<?> wanted) {
        return method.code().stream()
                .flatMap(it -> it.operand() instanceof CallSite site ? Stream.of(site) : Stream.empty())
                .filter(site -> wanted == Condition.class || !ClaimTypes.occurIn(site.descriptor()))
                .flatMap(site -> Stream.concat(
                        Stream.of(site),
                        site.bootstrap().stream()
                                .flatMap(it -> numbered(owner, it).stream())
                                .flatMap(body -> sites(owner, body, wanted))));
    }

    /** The method of the class that the operand names, if it is written in place of its name. */
    private static Optional<MethodBody> numbered(AuthorsClass owner, Operand operand) {
        return operand instanceof Access handle
                        && handle.owner().replace('/', '.').equals(owner.type().getName())
                ? owner.method(handle.name() + handle.descriptor()).filter(MethodBody::isNumbered)
                : Optional.empty();
    }

    private List<AuthorsClass> authors(List<Class<?>> types) {
        return types.stream().flatMap(it -> classes.apply(it).stream()).toList();
    }

    private void once(List<Object> key, Supplier<Part> part) {
        if (found.add(key)) {
            unwritten.add(part);
        }
    }

    private void addCode(AuthorsClass owner, String name, MethodBody method) {
        once(
                List.of(owner.type(), name, method.name(), method.descriptor()),
                () -> new Part(
                        owner.shortName() + "." + name, nameOf(owner.type()) + "." + name + body(owner, method)));
    }

    private void initialise(Class<?> type) {
        for (AuthorsClass each : authors(AuthorsClass.lineage(type))) {
            number(each);
            each.initialiser()
                    .map(StaticInitialiser::rest)
                    .filter(rest -> rest.code().size() > 1)
                    .ifPresent(rest -> addCode(each, rest.name(), rest));
        }
    }

    private int number(AuthorsClass named) {
        named.trouble().ifPresent(cause -> unreadable.put(named.type(), cause));
        once(List.of(named.type()), () -> {
            Stream<String> supertypes = named.body().supertypes().stream()
                    .map(name -> "L" + name + ";")
                    .filter(it -> !ClaimTypes.occurIn(it))
                    .map(it -> descriptor(named, it));
            String header = nameOf(named.type()) + " " + named.lastingName() + supertypes.toList();
            return new Part(named.shortName(), header);
        });
        numbers.putIfAbsent(named.type(), numbers.size());
        return numbers.getOrDefault(named.type(), 0);
    }

    private String nameOf(Class<?> type) {
        RoundProcess.Revision revision =
                RoundProcess.class.isAssignableFrom(type) ? type.getAnnotation(RoundProcess.Revision.class) : null;
        return AuthorsClass.of(type)
                .map(own -> "#" + number(own))
                .orElse(type.getName() + (revision == null ? "" : "@" + revision.value()));
    }

    /** The JDK's classes are not loaded, since another JDK may lack one. */
    private String descriptor(AuthorsClass user, String descriptor) {
        return CLASS_NAME.matcher(descriptor).replaceAll(match -> {
            String name = match.group(1);
            Optional<Class<?>> type = name.startsWith("java/") ? Optional.empty() : user.resolve(name);
            return Matcher.quoteReplacement("L" + type.map(this::nameOf).orElse(name.replace('/', '.')) + ";");
        });
    }

    private String body(AuthorsClass owner, MethodBody compiled) {
        BitSet recording = RecordingCalls.in(compiled, owner.type().getClassLoader());
        MethodBody method = recording.isEmpty() ? compiled : compiled.withoutStatements(recording);
        return descriptor(owner, method.descriptor()) + "\n"
                + MethodText.of(
                        method,
                        it -> operation(owner, it),
                        table -> owner.resolve(table.owner())
                                .flatMap(AuthorsClass::of)
                                .flatMap(holder -> holder.method(AuthorsClass.INITIALISER))
                                .map(initialiser -> EnumSwitches.constants(table, initialiser))
                                .orElse(Map.of()));
    }

    private String operation(AuthorsClass user, Operation operation) {
        if (operation.operand() instanceof Operand.Descriptor named
                && named.text().startsWith("L")) {
            // the JDK gets the constants of an enum from its class
            classOf(user, named.text())
                    .filter(type -> operation.opcode() == Operation.NEW || type.isEnum())
                    .ifPresent(this::addObjects);
        }
        return operand(user, operation.operand());
    }

    private static Optional<Class<?>> classOf(AuthorsClass user, String descriptor) {
        return descriptor.startsWith("L") && !descriptor.startsWith("Ljava/")
                ? user.resolve(descriptor.substring(1, descriptor.length() - 1))
                : Optional.empty();
    }

    private String operand(AuthorsClass user, Operand operand) {
        if (operand instanceof Operand.Literal literal) {
            // UTF-8 would write all lone surrogates alike
            return literal.type() + literal.value().chars().boxed().toList().toString();
        } else if (operand instanceof Operand.Descriptor named) {
            return descriptor(user, named.text());
        } else if (operand instanceof CallSite site) {
            classOf(user, site.descriptor().substring(site.descriptor().indexOf(')') + 1))
                    .ifPresent(this::addObjects);
            return site.name()
                    + descriptor(user, site.descriptor())
                    + site.bootstrap().stream().map(it -> operand(user, it)).toList();
        }
        Access access = (Access) operand;
        return classOf(user, "L" + access.owner() + ";")
                .flatMap(classes)
                .flatMap(owner -> numbered(owner, access).map(method -> "{" + body(owner, method) + "}"))
                .orElseGet(() -> access(user, access));
    }

    private String access(AuthorsClass user, Access access) {
        String owner = access.owner().startsWith("[") ? access.owner() : "L" + access.owner() + ";";
        String member = classOf(user, owner).map(type -> follow(type, access)).orElse(access.name());
        return access.use().ordinal() + descriptor(user, owner) + member + descriptor(user, access.descriptor());
    }

    /** Adds what the access may run, and returns the name of the member. */
    private String follow(Class<?> owner, Access access) {
        String signature = access.name() + access.descriptor();
        switch (access.use()) {
            case GET_FIELD, PUT_FIELD, GET_STATIC, PUT_STATIC -> {
                return authors(AuthorsClass.lineage(owner)).stream()
                        .filter(it -> it.body().fields().containsKey(access.name()))
                        .findFirst()
                        .map(declaring -> field(declaring, access))
                        .orElse(access.name());
            }
            case INVOKE_STATIC -> initialise(owner);
            case CONSTRUCT -> addObjects(owner);
            case INVOKE_VIRTUAL, INVOKE_INTERFACE -> {
                if (dispatched.add(new Call(owner, signature))) {
                    instantiated.stream().filter(owner::isAssignableFrom).forEach(it -> addMethod(it, signature));
                }
            }
            case INVOKE_SPECIAL -> {}
        }
        addMethod(owner, signature);
        return access.name();
    }

    private String field(AuthorsClass declaring, Access access) {
        Field field = new Field(declaring.type(), access.name());
        if (access.use() == Operand.Use.GET_FIELD || access.use() == Operand.Use.GET_STATIC) {
            read.add(field);
        }
        String value = "";
        if (access.use() == Operand.Use.GET_STATIC || access.use() == Operand.Use.PUT_STATIC) {
            initialise(declaring.type());
            declaring
                    .initialiser()
                    .map(it -> it.fields().get(access.name()))
                    .ifPresent(assignment -> addCode(declaring, access.name(), assignment));
            value = operand(declaring, declaring.body().fields().getOrDefault(access.name(), Operand.NONE));
        }
        // a captured variable has the name of a local one
        if (access.name().startsWith("val$")) {
            captured.putIfAbsent(field, captured.size());
            return "val$" + captured.get(field);
        }
        return nameOf(declaring.type()) + "." + access.name() + value;
    }
}
