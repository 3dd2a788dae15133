package dev.earshot.specs.engine.loading;

import dev.earshot.specs.Specification;
import dev.earshot.specs.StatementLog.MethodId;
import dev.earshot.specs.engine.loading.MethodCode.Instruction;
import dev.earshot.specs.engine.loading.MethodCode.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The code that may hold claims of an algorithm. It is looked for in the folders and jars of the algorithm and its
 * supertypes, and in those that its {@link ClassPathLoader} was given. None of that code is run.
 */
final class ClaimSearch {
    /** A sweep makes thousands of protocols of one class. */
    private static final ClassValue<ClaimSearch> KNOWN = new ClassValue<>() {
        @Override
        protected ClaimSearch computeValue(Class<?> process) {
            return new ClaimSearch(process);
        }
    };

    private final ClassLoader loader;
    private final Map<String, Optional<CompiledClass>> files = new ConcurrentHashMap<>();
    private final Map<String, CompiledClass> searched = new TreeMap<>();
    private final List<ClaimSource> sources = new ArrayList<>();

    private ClaimSearch(Class<?> process) {
        this.loader = process.getClassLoader();
        collect(new ClaimSubject(process, List.of()));
        ClaimSubject subject = new ClaimSubject(
                process,
                searched.values().stream().flatMap(it -> it.type().stream()).toList());
        UnreadSpecifications unread = new UnreadSpecifications(
                subject, SpecificationLookup.of(process).stream().toList(), searched.values());
        searched.values().forEach(each -> sources.addAll(new SpecMethods(subject, each, this::fileOf).find()));
        for (CompiledClass each : searched.values()) {
            // a constant that is a lambda is named once, with its line
            unread.in(each).stream()
                    .filter(object -> sources.stream().noneMatch(it -> it.name().equals(object.name())))
                    .forEach(sources::add);
        }
    }

    static ClaimSearch of(Class<?> process) {
        return KNOWN.get(process);
    }

    List<ClaimSource> sources() {
        return sources;
    }

    /** Reads the classes that name the algorithm, or a specification of it, or an interface around one. */
    private void collect(ClaimSubject subject) {
        Set<Path> places = new LinkedHashSet<>();
        for (Class<?> type : subject.types()) {
            Stream.of(type.getNestMembers()).map(Class::getName).forEach(this::add);
            if (!ClassOrigin.isOfCatalogue(type)) {
                ClassOrigin.location(type).ifPresent(places::add);
            }
        }
        if (loader instanceof ClassPathLoader given) {
            places.addAll(given.placesOfAuthor());
        }
        Set<String> known = new HashSet<>();
        List<String> open = subject.types().stream().map(Class::getName).toList();
        while (!open.isEmpty()) {
            known.addAll(open);
            MentioningClasses.in(places, open).forEach(this::add);
            open = searched.values().stream()
                    .flatMap(it -> it.type().stream())
                    .filter(type -> Specification.class.isAssignableFrom(type)
                            && SpecMethods.orElse(() -> subject.isNamedBy(TypeBindings.subjectOf(type)), false))
                    .flatMap(type -> Stream.concat(
                            Stream.of(type),
                            Stream.ofNullable(type.getEnclosingClass()).filter(Class::isInterface)))
                    .map(Class::getName)
                    .filter(name -> known.stream().noneMatch(name::contains))
                    .toList();
        }
    }

    private void add(String name) {
        fileOf(name).ifPresent(it -> searched.put(name, it));
    }

    private Optional<CompiledClass> fileOf(String name) {
        return files.computeIfAbsent(name, any -> CompiledClass.read(name, loader));
    }

    private Optional<CompiledClass> fileOf(Class<?> type) {
        return fileOf(type.getName());
    }

    /** The methods that have certainly got the {@code Spec} of this one, if it has run. */
    Stream<MethodId> certainlyCalledBy(MethodId caller) {
        if (caller.type().getClassLoader() == null) {
            return Stream.empty();
        }
        return fileOf(caller.type()).stream()
                .filter(file -> !file.makesSpec())
                .flatMap(file -> file.methods().stream())
                .filter(it -> it.name().equals(caller.name()) && it.descriptor().equals(caller.descriptor()))
                .flatMap(it -> it.certainCalls().stream())
                .flatMap(call -> sources.stream()
                        .flatMap(source -> source.method().stream())
                        .filter(callee -> reaches(call, callee)));
    }

    private boolean reaches(Instruction call, MethodId callee) {
        if (!call.member().name().equals(callee.name())
                || !call.member().descriptor().equals(callee.descriptor())) {
            return false;
        }
        Optional<Class<?>> owner = CompiledClass.load(call.member().owner(), loader);
        return owner.filter(callee.type()::isAssignableFrom).isPresent()
                && ((call.kind() == Kind.CALL && owner.get() == callee.type()) || !isOverridden(callee, call));
    }

    private boolean isOverridden(MethodId method, Instruction call) {
        return searched.values().stream()
                .filter(it -> it.type()
                        .filter(type -> type != method.type() && method.type().isAssignableFrom(type))
                        .isPresent())
                .anyMatch(it -> it.methods().stream().anyMatch(below -> below.is(call.member())));
    }
}
