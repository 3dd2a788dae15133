package dev.earshot.verifier.bytecode.constructors;

import dev.earshot.specs.RoundProcess.UnprovedConstructor;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the public constructors, factory methods and setters that the proof of a class does not cover. That proof is
 * about the constructor for the parameters, so it also covers those that only pass on to that one.
 */
public final class UnprovedConstructors {
    private UnprovedConstructors() {}

    /** A message for each that is not {@linkplain UnprovedConstructor excepted}, with what to do about it. */
    public static List<String> of(Class<?> type) {
        Makers makers;
        List<Method> setters;
        try {
            ClassFiles files = new ClassFiles();
            makers = new Makers(type, files);
            setters = new Setters(type, files).all();
        } catch (LinkageError | Unreadable e) {
            return List.of("the constructors of " + type.getName() + " cannot be listed, so one may have no proof: " + e
                    + "; put all that its methods name on the class path");
        }
        return makers.standard().stream()
                .flatMap(standard -> Stream.concat(
                                makers.all().stream()
                                        .filter(it -> Modifier.isPublic(it.getModifiers()) && !isCovered(it, makers)),
                                setters.stream())
                        .distinct()
                        .filter(it -> !it.isAnnotationPresent(UnprovedConstructor.class))
                        .map(it -> message(it, standard)))
                .toList();
    }

    private static boolean isCovered(Executable maker, Makers makers) {
        try {
            return makers.makesOnlyStandard(maker);
        } catch (Unreadable noClassFile) {
            return false;
        }
    }

    private static String message(Executable maker, Executable standard) {
        return "no proof covers the public " + (maker instanceof Method ? "method " : "constructor ") + signature(maker)
                + ": the verdicts are about " + signature(standard) + ", and this one may make a process that breaks"
                + " them. To cover it, turn what it sets into int fields with @Parameter, or make it protected and give each variant a"
                + " subclass. To except it, mark it @UnprovedConstructor(\"the reason\"), which needs no import";
    }

    private static String signature(Executable maker) {
        String name =
                maker.getDeclaringClass().getSimpleName() + (maker instanceof Method ? "." + maker.getName() : "");
        return Stream.of(maker.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", name + "(", ")"));
    }
}
