package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.verifier.explore.independence.ClassCode.Signature;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The objects that outlive a round. Code can read data from them that is not in the state, so they must not change. */
final class LastingObjects {
    private static final int MOST = 10_000;

    private static final Set<Class<?>> IMMUTABLE = Set.of(
            Boolean.class,
            Byte.class,
            Short.class,
            Character.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            String.class,
            BigInteger.class,
            BigDecimal.class,
            Class.class,
            StackTraceElement.class);
    /** They cannot change either, but whoever holds one names a process by its number, the same in every run. */
    private static final Set<Class<?>> NAMES = Set.of(Pid.class, PidSet.class);

    /** The superclasses that hold nothing, or nothing but what a process is given. */
    private static final Set<Class<?>> WITHOUT_FIELDS =
            Set.of(Object.class, Record.class, Enum.class, RoundProcess.class);

    private record Open(Object object, String where, Reach.Because because) {}

    private final Reach reach;
    /** The process and its parts, whose fields are the state. */
    private final Set<Object> processes = Collections.newSetFromMap(new IdentityHashMap<>());

    private List<Field> state = List.of();

    private final Deque<Open> open = new ArrayDeque<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Set<Object> copied = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Set<Signature> lambdas = new HashSet<>();

    LastingObjects(Reach reach) {
        this.reach = reach;
    }

    /** The process whose state is explored, and all to which it leads. */
    void ofProcess(RoundProcess<?, ?> it, List<Field> stateFields) {
        state = stateFields;
        SequencePart.of(it).all().forEach(part -> processes.add(part.in(it)));
        SequencePart.of(it).all().forEach(part -> of(part.in(it), "the process", Reach.Because.OF_PROCESS));
    }

    /** The methods that the lambdas among the objects stand for. */
    Set<Signature> lambdas() {
        return lambdas;
    }

    /** The value of a static field. */
    void ofStatic(Field field) {
        String where = "static field " + field.getName() + " of "
                + field.getDeclaringClass().getName();
        try {
            field.setAccessible(true);
            if (!Loggers.isFromFactory(field, field.get(null))) {
                of(field.get(null), where, Reach.Because.OF_PROCESS);
            }
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            reach.doubt(where + " cannot be read");
        }
    }

    /** An object and all to which it leads; what it does is done for this reason. */
    void of(Object object, String where, Reach.Because because) {
        open.add(new Open(object, where, because));
        while (!open.isEmpty()) {
            Open next = open.remove();
            if (next.object() != null && seen.add(next.object())) {
                if (seen.size() > MOST) {
                    reach.anything(where + " leads to more than " + MOST + " objects");
                    open.clear();
                    return;
                }
                look(next);
            }
        }
    }

    /** A value of which each process has its own copy, so that it may change. */
    void owned(Object value, String where) {
        if (value == null || value instanceof PidMap || !CompositeValues.isComposite(value)) {
            of(value, where, Reach.Because.OF_PROCESS);
        } else if (copied.add(value)) {
            if (!value.getClass().isArray() && !(value instanceof Collection || value instanceof Map)) {
                reach.use(value.getClass());
            }
            for (Object part : CompositeValues.of(value)) {
                owned(part, where);
            }
        }
    }

    private void look(Open at) {
        Object object = at.object();
        Class<?> type = object.getClass();
        if (IMMUTABLE.contains(type)) {
            return;
        }
        if (NAMES.contains(type)) {
            reach.namesProcess();
            return;
        }
        if (object instanceof Optional<?> option) {
            option.ifPresent(it -> open.add(new Open(it, at.where(), at.because())));
        } else if (object instanceof List<?> list && type.getName().startsWith("java.util.ImmutableCollections$")) {
            list.forEach(it -> open.add(new Open(it, at.where(), at.because())));
        } else if (type.isHidden() || type.isSynthetic()) {
            lambda(at);
        } else if (type.getClassLoader() == null || type.isArray()) {
            reach.doubt(at.where() + " holds a " + type.getTypeName() + ", which can change");
            parts(at);
        } else {
            reach.use(type);
            if (at.because() == Reach.Because.OF_CLAIM) {
                reach.given(type, Reach.Because.OF_CLAIM);
            }
            fields(at);
        }
    }

    /** The verifier may vouch for code that holds a collection, so the lambdas and names in it count. */
    private void parts(Open at) {
        List<Object> parts = new ArrayList<>();
        try {
            if (at.object() instanceof Object[] array) {
                Collections.addAll(parts, array);
            } else if (at.object() instanceof Collection<?> collection) {
                parts.addAll(collection);
            } else if (at.object() instanceof Map<?, ?> map) {
                parts.addAll(map.keySet());
                parts.addAll(map.values());
            }
        } catch (RuntimeException e) {
            reach.anything(at.where() + " cannot be read");
        }
        for (Object part : parts) {
            if (part != null && !IMMUTABLE.contains(part.getClass())) {
                open.add(new Open(part, at.where(), at.because()));
            }
        }
    }

    private void fields(Open at) {
        Class<?> c = at.object().getClass();
        for (; c != RoundProcess.class && c.getClassLoader() != null; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                String where = "field " + field.getName() + " of " + c.getName();
                if (!Modifier.isFinal(field.getModifiers()) && !processes.contains(at.object())) {
                    reach.doubt(where + " is not final and no part of the state");
                }
                try {
                    field.setAccessible(true);
                    if (processes.contains(at.object()) && state.contains(field)) {
                        owned(field.get(at.object()), where);
                    } else if (!Loggers.isFromFactory(field, field.get(at.object()))) {
                        open.add(new Open(field.get(at.object()), where, at.because()));
                    }
                } catch (IllegalAccessException | RuntimeException e) {
                    reach.doubt(where + " cannot be read");
                }
            }
        }
        if (!WITHOUT_FIELDS.contains(c)) {
            reach.doubt(at.where() + " holds a " + at.object().getClass().getName() + ", which is a " + c.getName()
                    + " and can change");
        }
    }

    /** A lambda: its code, that of its interfaces, and what it captured. */
    private void lambda(Open at) {
        for (Class<?> each : at.object().getClass().getInterfaces()) {
            reach.use(each);
        }
        if (at.object() instanceof Comparable) {
            reach.statesOwnOrder();
        }
        // a condition on messages can call it, wherever it was made
        Reach.Because because = at.because() == Reach.Because.OF_PROCESS ? Reach.Because.GIVEN : at.because();
        try {
            Method method = at.object().getClass().getDeclaredMethod("writeReplace");
            method.setAccessible(true);
            SerializedLambda form = (SerializedLambda) method.invoke(at.object());
            Signature code =
                    new Signature(form.getImplClass(), form.getImplMethodName(), form.getImplMethodSignature());
            lambdas.add(code);
            if (!Known.callsOnlyWhatItCaptured(code.owner(), code.name())) {
                reach.invoke(code, because, at.where());
            }
            for (int i = 0; i < form.getCapturedArgCount(); i++) {
                open.add(new Open(form.getCapturedArg(i), "what " + at.where() + " captured", at.because()));
            }
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            reach.anything("the code of " + at.where() + " cannot be found");
        }
    }
}
