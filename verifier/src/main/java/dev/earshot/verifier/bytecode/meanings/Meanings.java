package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The methods of the API and the JDK that have a meaning of their own. */
public final class Meanings {
    private static final Map<Method, Meaning> ALL = new HashMap<>();

    static {
        ProcessMeanings.tell(Meanings::add);
        SequentialCompositionMeanings.tell(Meanings::add);
        MailboxMeanings.tell(Meanings::add);
        GlobalMeanings.tell(Meanings::add);
        PidMeanings.tell(Meanings::add);
        PidMapMeanings.tell(Meanings::add);
        NumberMeanings.tell(Meanings::add);
        ObjectMeanings.tell(Meanings::add);
        OptionalMeanings.tell(Meanings::add);
        UnboundedMeanings.tell(Meanings::add);
        ComparatorMeanings.tell(Meanings::add);
    }

    private Meanings() {}

    private static void add(Class<?> owner, String signature, Meaning meaning) {
        List<Method> declared = Arrays.stream(owner.getDeclaredMethods())
                .filter(method -> !method.isBridge() && signature(method).equals(signature))
                .toList();
        if (declared.size() != 1) {
            throw new AssertionError(owner + " declares " + declared.size() + " methods " + signature);
        }
        if (ALL.put(declared.get(0), meaning) != null) {
            throw new AssertionError(owner + "." + signature + " has two meanings");
        }
    }

    private static String signature(Method method) {
        return Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }

    /** The meaning of exactly this method. */
    public static Optional<Meaning> of(Method method) {
        Meaning known = ALL.get(method);
        return Optional.ofNullable(
                known == null && ClassFiles.isOfJdk(method.getDeclaringClass()) ? ScalarMeanings.of(method) : known);
    }
}
