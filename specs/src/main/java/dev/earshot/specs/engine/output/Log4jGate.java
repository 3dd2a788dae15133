package dev.earshot.specs.engine.output;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/**
 * Stops the muted calls of all loggers in one context of Log4j 2. A context-wide filter is asked on the caller's thread,
 * before there is an event for an appender or for the queue of an asynchronous logger.
 *
 * <p>The gate answers for two proxies: that filter, and a listener that puts the filter into each new configuration.
 */
final class Log4jGate implements InvocationHandler {
    /** A class of Log4j's implementation. SLF4J, {@link System.Logger} and {@code java.util.logging} can all write to it. */
    static final String CORE = "org.apache.logging.log4j.core.LoggerContext";

    /** The class that Log4j's provider for SLF4J makes loggers with. */
    static final String FACTORY = "org.apache.logging.slf4j.Log4jLoggerFactory";

    /** The parameters of a filter are the logger, the level, the marker, the message, and then its arguments. */
    private static final int MESSAGE = 3;

    private static volatile boolean isInstalled;

    private final Log4jApi log4j;
    private final Object context;
    private final Object neutral;
    private final Object deny;
    private final Object started;
    private final Object filter;
    private final boolean hasSlf4j;

    private Log4jGate(Log4jApi log4j, Object context, boolean hasSlf4j) throws ReflectiveOperationException {
        this.hasSlf4j = hasSlf4j;
        this.log4j = log4j;
        this.context = context;
        neutral = log4j.constant("core.Filter$Result", "NEUTRAL");
        deny = log4j.constant("core.Filter$Result", "DENY");
        started = log4j.constant("core.LifeCycle$State", "STARTED");
        filter = log4j.newFilter(this);
    }

    /** Adds a gate to each context that lacks one, unless Log4j's API writes to another library. */
    static void install(boolean hasSlf4j) {
        try {
            Log4jApi log4j = new Log4jApi(
                    Class.forName(CORE, false, Log4jGate.class.getClassLoader()).getClassLoader());
            for (Object context : log4j.contexts()) {
                if (log4j.filtersOf(log4j.configurationOf(context)).stream().noneMatch(Log4jGate::isGate)) {
                    Log4jGate gate = new Log4jGate(log4j, context, hasSlf4j);
                    log4j.listen(context, gate);
                    gate.putFirst();
                }
            }
            isInstalled = true;
        } catch (ReflectiveOperationException | LinkageError notTheCoreOfLog4j2) {
            // members warn of this, as of any provider without a gate
            isInstalled = false;
        }
    }

    static boolean isInstalled() {
        return isInstalled;
    }

    private static boolean isGate(Object filter) {
        return Proxy.isProxyClass(filter.getClass()) && Proxy.getInvocationHandler(filter) instanceof Log4jGate;
    }

    /** The first filter that decides wins. The others move behind the gate, and none of them is ever absent. */
    private void putFirst() throws ReflectiveOperationException {
        Object configuration = log4j.configurationOf(context);
        // Log4j changes the filters under this lock
        synchronized (configuration) {
            List<Object> others = log4j.filtersOf(configuration);
            if (others.stream().anyMatch(Log4jGate::isGate)) {
                return;
            }
            log4j.appendFilter(configuration, filter);
            for (Object other : others) {
                log4j.appendFilter(configuration, other);
            }
            for (Object other : others) {
                log4j.removeFilter(configuration, other);
            }
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments)
            throws ReflectiveOperationException {
        return switch (method.getName()) {
            // the form that takes an event is asked after the call, and perhaps on another thread
            case "filter" -> arguments.length > MESSAGE ? decide(method, arguments) : neutral;
            case "propertyChange" -> {
                putFirst();
                yield null;
            }
            case "getOnMatch", "getOnMismatch" -> neutral;
            case "getState" -> started;
            case "isStarted" -> true;
            case "isStopped" -> false;
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> Log4jGate.class.getName();
            // initialize, start and stop
            default -> null;
        };
    }

    private Object decide(Method method, @Nullable Object[] call) throws ReflectiveOperationException {
        Object level = call[1];
        boolean isEnabled = level != null && log4j.isEnabled(requireNonNull(call[0]), level);
        // disabled calls are spared the look at the stack, unless another filter could accept them
        if ((!isEnabled && isOnlyFilter())
                || !ProtocolOutput.isMuted()
                || (call[MESSAGE] == null && Slf4jProvider.isLevelTest(this::isOfLog4j))) {
            return neutral;
        }
        if (isEnabled && hasSlf4j && call[MESSAGE] instanceof String format) {
            // the same code of the author runs as for a line that is written
            var unused = MessageFormatter.arrayFormat(format, argumentsOfMessage(method, call));
        }
        return deny;
    }

    private boolean isOnlyFilter() throws ReflectiveOperationException {
        return filter.equals(log4j.filterOf(log4j.configurationOf(context)));
    }

    private static @Nullable Object @Nullable [] argumentsOfMessage(Method method, @Nullable Object[] call) {
        return method.isVarArgs() ? (Object[]) call[MESSAGE + 1] : Arrays.copyOfRange(call, MESSAGE + 1, call.length);
    }

    private boolean isOfLog4j(String className) {
        return className.equals(Log4jGate.class.getName())
                || className.equals(filter.getClass().getName())
                || className.startsWith("org.apache.logging.");
    }
}
