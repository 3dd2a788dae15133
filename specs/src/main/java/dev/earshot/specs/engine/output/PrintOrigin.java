package dev.earshot.specs.engine.output;

import dev.earshot.specs.Global;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Who prints on this thread. The stack tells, so engines pay nothing for code that does not print. */
enum PrintOrigin {
    /** No code of an algorithm. */
    OTHER_CODE,
    /** An algorithm that really runs, or that its author executes step by step. */
    RUN,
    /** An algorithm that Earshot executes to search, probe, simulate or check. */
    SEARCH;

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** The packages and classes whose executions are no real runs. Real ones are on threads that have no such frame. */
    private static final Pattern SEARCHERS = Pattern.compile("dev\\.earshot\\.(verifier|experiments|cli(?!\\.log)"
            + "|specs\\.(sampling|diagram|itf|lockstep\\.(TellingProbe|ObservedStates|ProbedState|ToldRunWatch))"
            + "|runtime\\.(monitor|identity|akka\\.ExecutedSchedule|progress\\.LiveSets|sideline\\.LaterDecision)"
            + "|log\\.slot\\.FirstPhaseProbe)\\b");

    private static final ClassValue<Boolean> SEARCHES = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return SEARCHERS.matcher(type.getName()).lookingAt();
        }
    };

    /** The classes of algorithms that print or log. They go by name, so that their copies count too. */
    private static final Set<String> AUTHORS = ConcurrentHashMap.newKeySet();

    static void register(String className) {
        AUTHORS.add(className);
    }

    static PrintOrigin current() {
        return STACK.walk(frames -> of(frames.iterator()));
    }

    private static PrintOrigin of(Iterator<StackWalker.StackFrame> innermostFirst) {
        PrintOrigin origin = OTHER_CODE;
        while (innermostFirst.hasNext()) {
            StackWalker.StackFrame frame = innermostFirst.next();
            if (isOfAlgorithm(frame)) {
                origin = RUN;
            } else if (origin == RUN && SEARCHES.get(frame.getDeclaringClass())) {
                return SEARCH;
            }
        }
        return origin;
    }

    /** The class of a process may also have a {@code main} method, with listeners that a search calls. */
    private static boolean isOfAlgorithm(StackWalker.StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        if (type == ProcessHost.class
                || Round.class.isAssignableFrom(type)
                || Specification.class.isAssignableFrom(type)
                || Global.class.isAssignableFrom(type)) {
            return true;
        }
        // searches also make processes and messages themselves, and load their classes again
        return AUTHORS.contains(type.getName())
                && Set.of("<init>", "<clinit>", "output", "toString", "compareTo", "equals")
                        .contains(frame.getMethodName());
    }
}
