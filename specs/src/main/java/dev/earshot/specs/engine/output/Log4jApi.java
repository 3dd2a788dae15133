package dev.earshot.specs.engine.output;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The public methods of Log4j 2 that its gate calls. They are found by reflection, since Log4j's classes need further
 * libraries to compile without warnings, and its listeners need the module {@code java.desktop}.
 */
final class Log4jApi {
    private final ClassLoader loader;
    private final Class<?> filterType;
    private final Class<?> listenerType;
    private final Method getLevel;
    private final Method isMoreSpecificThan;
    private final Method getConfiguration;
    private final Method addListener;
    private final Method getFilter;
    private final Method addFilter;
    private final Method removeFilter;

    Log4jApi(ClassLoader loader) throws ReflectiveOperationException {
        this.loader = loader;
        Class<?> level = type("Level");
        Class<?> context = type("core.LoggerContext");
        Class<?> filterable = type("core.filter.Filterable");
        filterType = type("core.Filter");
        listenerType = Class.forName("java.beans.PropertyChangeListener", false, loader);
        getLevel = type("Logger").getMethod("getLevel");
        isMoreSpecificThan = level.getMethod("isMoreSpecificThan", level);
        getConfiguration = context.getMethod("getConfiguration");
        addListener = context.getMethod("addPropertyChangeListener", listenerType);
        getFilter = filterable.getMethod("getFilter");
        addFilter = filterable.getMethod("addFilter", filterType);
        removeFilter = filterable.getMethod("removeFilter", filterType);
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("org.apache.logging.log4j." + name, false, loader);
    }

    /** A constant of an enum, whose name is relative to Log4j's package. */
    Object constant(String type, String name) throws ReflectiveOperationException {
        return type(type).getField(name).get(null);
    }

    /** All logger contexts, of which each class loader may have one. It throws if Log4j's API writes to another library. */
    List<?> contexts() throws ReflectiveOperationException {
        // the first call makes the context, which class loaders below Earshot's then share
        type("LogManager")
                .getMethod("getContext", ClassLoader.class, boolean.class)
                .invoke(null, Log4jApi.class.getClassLoader(), false);
        Object factory = type("LogManager").getMethod("getFactory").invoke(null);
        Object selector = factory.getClass().getMethod("getSelector").invoke(factory);
        return (List<?>) type("core.selector.ContextSelector")
                .getMethod("getLoggerContexts")
                .invoke(selector);
    }

    /** Whether the logger's own level lets a call at this level pass. */
    boolean isEnabled(Object logger, Object level) throws ReflectiveOperationException {
        return (Boolean) isMoreSpecificThan.invoke(level, getLevel.invoke(logger));
    }

    Object configurationOf(Object context) throws ReflectiveOperationException {
        return getConfiguration.invoke(context);
    }

    /** The context-wide filter, which is a composite if there are several. */
    @Nullable
    Object filterOf(Object configuration) throws ReflectiveOperationException {
        return getFilter.invoke(configuration);
    }

    /** The context-wide filters, in the order in which they are asked. */
    List<Object> filtersOf(Object configuration) throws ReflectiveOperationException {
        List<Object> filters = new ArrayList<>();
        Object filter = filterOf(configuration);
        if (filter instanceof Iterable<?> composite) {
            composite.forEach(filters::add);
        } else if (filter != null) {
            filters.add(filter);
        }
        return filters;
    }

    void appendFilter(Object configuration, Object filter) throws ReflectiveOperationException {
        addFilter.invoke(configuration, filter);
    }

    /** Removes the first occurrence of the filter. */
    void removeFilter(Object configuration, Object filter) throws ReflectiveOperationException {
        removeFilter.invoke(configuration, filter);
    }

    Object newFilter(InvocationHandler handler) {
        return Proxy.newProxyInstance(loader, new Class<?>[] {filterType}, handler);
    }

    /** The handler's method {@code propertyChange} is called whenever the context has a new configuration. */
    void listen(Object context, InvocationHandler handler) throws ReflectiveOperationException {
        addListener.invoke(context, Proxy.newProxyInstance(loader, new Class<?>[] {listenerType}, handler));
    }
}
