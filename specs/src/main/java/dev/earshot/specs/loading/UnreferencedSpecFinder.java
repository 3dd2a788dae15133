package dev.earshot.specs.loading;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Finds the specifications of a class that nothing uses: its constants and methods, and the classes in the same package
 * and the same folder or jar. One that any class there uses may be meant for {@code Protocol.of}.
 *
 * <p>A plain declaration that no code refers to is unused. Any other that no code takes is {@linkplain SpecificationTrial run},
 * and is unused only if it states a claim that the algorithm lacks.
 */
public final class UnreferencedSpecFinder {
    private static final String SUFFIX = ".class";

    /** A sweep makes thousands of protocols of one class. */
    private static final ClassValue<Found> FOUND = new ClassValue<>() {
        @Override
        protected Found computeValue(Class<?> process) {
            return ClassOrigin.isOfCatalogue(process)
                    ? new Found(List.of(), Map.of())
                    : new UnreferencedSpecFinder(process).search();
        }
    };

    /** The names of the unused specifications, and of those that a trial decides. */
    private record Found(List<String> unused, Map<String, SpecificationTrial> trials) {}

    private final Class<?> process;
    private final List<Class<?>> subjects = new ArrayList<>();
    private final Map<String, ConstantPool> pools = new TreeMap<>();
    private final List<String> found = new ArrayList<>();
    private final Map<String, SpecificationTrial> trials = new TreeMap<>();

    private UnreferencedSpecFinder(Class<?> process) {
        this.process = process;
        subjects.add(process);
        // an algorithm that inherits the claims of another also inherits its slips
        Class<?> type = process;
        while (SpecificationLookup.nestedIn(type).isEmpty() && type.getSuperclass() != null) {
            type = type.getSuperclass();
            if (RoundProcess.class.isAssignableFrom(type)
                    && !Modifier.isAbstract(type.getModifiers())
                    && !ClassOrigin.isOfCatalogue(type)) {
                subjects.add(type);
            }
        }
    }

    /** For each of them: what is wrong with it, and what to do. */
    public static List<String> slips(Class<?> process, List<Class<?>> rounds, Spec<?> stated) {
        Found found = FOUND.get(process);
        Map<String, String> losses = new TreeMap<>();
        found.trials()
                .forEach((name, trial) -> trial.unstatedClaim(process, rounds, stated)
                        .ifPresent(claim -> losses.put(name, ", so its claim \"" + claim + "\" is not stated")));
        found.unused().forEach(name -> losses.put(name, ""));
        return losses.entrySet().stream()
                .filter(it -> !UnusedSpecifications.hasStated(it.getKey(), stated))
                .map(it -> it.getKey() + " is a specification that nothing uses" + it.getValue() + "; "
                        + UnusedSpecifications.remedy(process))
                .toList();
    }

    private Found search() {
        subjects.forEach(subject -> ClassOrigin.location(subject).ifPresent(place -> read(place, subject)));
        List<String> candidates = pools.entrySet().stream()
                .filter(it -> subjects.stream().anyMatch(subject -> maySpecify(it.getValue(), subject)))
                .map(Map.Entry::getKey)
                .toList();
        SpecificationLookup.all(process).forEach(type -> pools.putAll(UnusedSpecifications.reachedFrom(type)));
        candidates.forEach(this::examine);
        pools.keySet().forEach(this::examineHeir);
        pools.keySet().forEach(this::examineMembers);
        return new Found(List.copyOf(found), trials);
    }

    /** Whether a signature has the subject as the argument of a specification, or as a bound. */
    private static boolean maySpecify(ConstantPool pool, Class<?> subject) {
        String name = "L" + subject.getName().replace('.', '/');
        return pool.mentions(UnusedSpecifications.SPEC)
                && Stream.of("/Specification<", "/Spec<", ":")
                        .anyMatch(before -> pool.mentions(before + name + ";") || pool.mentions(before + name + "<"));
    }

    /**
     * Refuses a class that has one besides its claims.
     *
     * @throws ProtocolException naming it
     */
    public static void refuse(Class<?> process, List<Class<?>> rounds, Spec<?> stated) {
        UnusedSpecifications.refuse(process, stated, slips(process, rounds, stated));
    }

    private void examine(String name) {
        try {
            Class<?> type = Class.forName(name, false, process.getClassLoader());
            if (!hasOwner(type) && UnusedSpecifications.specifies(type, process) && !isCalled(type)) {
                found.add(name);
            }
        } catch (ClassNotFoundException | LinkageError | TypeNotPresentException e) {
            // left over from an earlier compilation
        }
    }

    /** The type of a member may be a subtype of {@code Specification}, so its class file need not name that. */
    private void examineMembers(String name) {
        try {
            Class<?> type = Class.forName(name, false, process.getClassLoader());
            if (subjects.stream().anyMatch(subject -> isPartOf(type, subject))) {
                Stream.of(type.getDeclaredFields())
                        .filter(field -> holdsSpecification(field, field.getType())
                                && SpecifiedType.of(field.getGenericType()).isAssignableFrom(process))
                        .forEach(field -> addIfUnused(field, field.getType() == Specification.class));
            }
            // a method that is inherited only offers its claims
            if (isPartOf(type, process)) {
                Stream.of(type.getDeclaredMethods())
                        .filter(method -> hasClaims(method) && !isForOthers(method))
                        .forEach(method -> addIfUnused(method, isPlain(method)));
            }
        } catch (ClassNotFoundException | LinkageError | TypeNotPresentException e) {
            // left over from an earlier compilation
        }
    }

    /** A class specifies what its supertypes resolve to, although its own file may name neither that nor {@code Spec}. */
    private void examineHeir(String name) {
        try {
            Class<?> type = Class.forName(name, false, process.getClassLoader());
            if (!found.contains(name)
                    && !type.isAnonymousClass()
                    && Specification.class.isAssignableFrom(type)
                    && subjects.contains(SpecifiedType.of(type))
                    && !hasOwner(type)
                    && !InstanceAccess.isTaken(type, pools)) {
                trials.put(name, SpecificationTrial.of(type));
            }
        } catch (ClassNotFoundException | LinkageError | TypeNotPresentException e) {
            // left over from an earlier compilation
        }
    }

    private static boolean isPartOf(Class<?> type, Class<?> subject) {
        Class<?> outer = type.getDeclaringClass();
        return type == subject
                || (outer != null && !RoundProcess.class.isAssignableFrom(type) && isPartOf(outer, subject));
    }

    private boolean hasClaims(Method method) {
        return takesSpec(method)
                || (holdsSpecification(method, method.getReturnType())
                        && subjects.contains(SpecifiedType.of(method.getGenericReturnType())));
    }

    private boolean takesSpec(Method method) {
        return Stream.of(method.getParameters())
                .filter(it -> it.getType() == Spec.class)
                .map(Parameter::getParameterizedType)
                .map(UnusedSpecifications::subjectOf)
                .anyMatch(subjects::contains);
    }

    private boolean isPlain(Method method) {
        return method.getReturnType() == Specification.class || takesSpec(method);
    }

    private static boolean holdsSpecification(Member member, Class<?> type) {
        return !member.isSynthetic()
                && Specification.class.isAssignableFrom(type)
                && !RoundProcess.class.isAssignableFrom(type);
    }

    /** Whether it is for the compiler, Earshot or a subclass to call. */
    private static boolean isForOthers(Method method) {
        return method.isSynthetic()
                || method.getName().equals(UnusedSpecifications.SPECIFY)
                || Modifier.isProtected(method.getModifiers());
    }

    /**
     * A use may name a subtype that inherits the member, or a supertype whose method it overrides.
     *
     * @param isPlain whether it is declared with {@code Specification} or {@code Spec} itself, and not with a subtype
     */
    private void addIfUnused(Member member, boolean isPlain) {
        Class<?> type = member.getDeclaringClass();
        if (pools.values().stream()
                .flatMap(pool -> pool.owners(member.getName()))
                .flatMap(owner -> UnusedSpecifications.load(owner, process).stream())
                .noneMatch(owner -> type.isAssignableFrom(owner) || owner.isAssignableFrom(type))) {
            String name = type.getName() + "." + member.getName();
            if (isPlain) {
                found.add(name);
            } else if (!(member instanceof Method method && method.getParameterCount() > 0)) {
                trials.put(name, SpecificationTrial.of(member));
            }
        }
    }

    /** Whether it is part of a process or of an implemented interface, and so goes with those that extend them. */
    private boolean hasOwner(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        return RoundProcess.class.isAssignableFrom(type)
                || (type.isInterface()
                        && (type.isAssignableFrom(process)
                                || pools.values().stream().anyMatch(pool -> pool.hasInterface(type))))
                || (outer != null && hasOwner(outer));
    }

    /** A class that makes its own instance counts if another class uses it. */
    private boolean isCalled(Class<?> type) {
        String name = type.getName();
        return pools.values().stream().anyMatch(pool -> UnusedSpecifications.calls(pool, type))
                && pools.entrySet().stream()
                        .anyMatch(it -> !it.getKey().equals(name)
                                && it.getValue().owners().anyMatch(name::equals));
    }

    private void read(Path place, Class<?> subject) {
        String own = ClassPathLoader.fileOf(subject.getName());
        String folder = own.substring(0, own.lastIndexOf('/') + 1);
        try {
            if (Files.isDirectory(place.resolve(folder))) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(place.resolve(folder), "*" + SUFFIX)) {
                    for (Path file : files) {
                        add(folder + file.getFileName(), () -> Files.newInputStream(file));
                    }
                }
            } else if (Files.isRegularFile(place)) {
                try (ZipFile jar = new ZipFile(place.toFile())) {
                    jar.stream()
                            .filter(it -> it.getName().startsWith(folder)
                                    && it.getName().endsWith(SUFFIX)
                                    && it.getName().indexOf('/', folder.length()) < 0)
                            .forEach(it -> add(it.getName(), () -> jar.getInputStream(it)));
                }
            }
        } catch (IOException e) {
            throw new ProtocolException(
                    place + " cannot be searched for claims of " + process.getName() + ": " + e.getMessage(), e);
        }
    }

    private interface Source {
        InputStream open() throws IOException;
    }

    private void add(String file, Source source) {
        try (InputStream in = source.open()) {
            pools.put(
                    file.substring(0, file.length() - SUFFIX.length()).replace('/', '.'),
                    ConstantPool.of(in.readAllBytes()));
        } catch (IOException e) {
            // no class can be loaded from it either
        }
    }
}
