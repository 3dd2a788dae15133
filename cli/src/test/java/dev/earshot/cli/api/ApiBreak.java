package dev.earshot.cli.api;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiConstructor;
import japicmp.model.JApiParameter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of the API that, by japicmp, can stop a program from compiling or linking.
 *
 * @param type as in {@code a.B$C}
 * @param member as in {@code field}, {@code method(int,String)} or {@code new(int)}; empty for the type itself
 */
record ApiBreak(String type, String member, JApiCompatibilityChangeType change) {
    /** A type that has left the API is one break, whatever members it had. */
    static List<ApiBreak> between(ApiClasses before, ApiClasses after) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(before.classPath().stream().map(Path::toString).toList());
        options.setNewClassPath(after.classPath().stream().map(Path::toString).toList());
        options.setNoAnnotations(true);

        return new JarArchiveComparator(options)
                .compare(archive(before), archive(after)).stream()
                        .filter(type -> type.getOldClass().isPresent())
                        .flatMap(type -> in(type).stream())
                        .distinct()
                        .sorted(Comparator.comparing(ApiBreak::toString))
                        .toList();
    }

    private static JApiCmpArchive archive(ApiClasses api) {
        return new JApiCmpArchive(api.jar(), "unknown", "api.jar");
    }

    private static List<ApiBreak> in(JApiClass type) {
        String name = type.getFullyQualifiedName();
        if (type.getNewClass().isEmpty()) {
            return List.of(new ApiBreak(name, "", JApiCompatibilityChangeType.CLASS_REMOVED));
        }
        List<ApiBreak> breaks = new ArrayList<>();
        breaks.addAll(of(name, "", Stream.of(type, type.getSuperclass())));
        breaks.addAll(of(name, "", type.getInterfaces().stream()));
        type.getFields().forEach(field -> breaks.addAll(of(name, field.getName(), Stream.of(field))));
        type.getConstructors().forEach(constructor -> breaks.addAll(of(name, constructor, Stream.empty())));
        type.getMethods().forEach(method -> breaks.addAll(of(name, method, Stream.of(method.getReturnType()))));
        return breaks;
    }

    private static List<ApiBreak> of(String type, JApiBehavior code, Stream<JApiCompatibility> result) {
        String member = code.getParameters().stream()
                .map(JApiParameter::getType)
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .collect(
                        Collectors.joining(",", (code instanceof JApiConstructor ? "new" : code.getName()) + "(", ")"));
        return of(type, member, Stream.concat(Stream.concat(Stream.of(code), result), code.getParameters().stream()));
    }

    private static List<ApiBreak> of(String type, String member, Stream<? extends JApiCompatibility> parts) {
        return parts.flatMap(part -> part.getCompatibilityChanges().stream())
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .map(change -> new ApiBreak(type, member, change.getType()))
                .toList();
    }

    /** The name by which the list of deliberate breaks covers it. */
    String name() {
        return member.isEmpty() ? type : type + "#" + member;
    }

    @Override
    public String toString() {
        return name() + ": " + change;
    }
}
