package dev.earshot.specs.lockstep;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.values.Mutability;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A snapshot of the state that the processes of one JVM share besides their messages: the mutable static fields of an
 * algorithm's classes. A run during which this state changed says nothing about processes in separate JVMs.
 */
final class SharedState {
    /** Something that may change: a static field, or what a claim captures. */
    private record Place(String name, Supplier<Object> value) {}

    /** By class of processes; most have none. */
    private static final ClassValue<List<Place>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Place> computeValue(Class<?> type) {
            return CodeIdentity.classes(type).stream()
                    .flatMap(each -> declared(each).stream())
                    .filter(SharedState::isOpen)
                    .map(field -> new Place("static " + StateFields.named(field), () -> Snapshot.read(field, null)))
                    .toList();
        }
    };

    /**
     * For each process class, the state that changed in some run. Later runs inherit the change, and may not repeat it.
     */
    private static final ClassValue<AtomicReference<String>> CHANGED = new ClassValue<>() {
        @Override
        protected AtomicReference<String> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    private final Class<?> process;
    private final List<Place> places;
    private final List<Object> held;
    private final AtomicReference<String> changed;
    /** The same for objects that claims capture; only these claims inherit the change. */
    private String captured;

    /**
     * Takes a snapshot of the state that this algorithm's processes share, and that its claims keep between
     * evaluations.
     */
    SharedState(Protocol<?> protocol) {
        this.process = protocol.type();
        this.places = new ArrayList<>(FIELDS.get(process));
        protocol.remembering()
                .forEach((claim, code) -> places.add(new Place("what claim \"" + claim + "\" captures", () -> code)));
        this.held = held();
        this.changed = CHANGED.get(process);
    }

    /** Whether the class of processes uses no mutable static field, and no library that could hide one. */
    static boolean isAbsent(Class<?> process) {
        List<Path> inspected = Stream.concat(CodeIdentity.classes(process).stream(), Stream.of(SharedState.class))
                .flatMap(each -> ClassOrigin.location(each).stream())
                .toList();
        return FIELDS.get(process).isEmpty() && inspected.containsAll(CodeIdentity.places(process));
    }

    private List<Object> held() {
        List<Object> now = new ArrayList<>(places.size());
        places.forEach(place -> now.add(Snapshot.of(place.value().get(), process)));
        return now;
    }

    private static List<Field> declared(Class<?> type) {
        try {
            return List.of(type.getDeclaredFields());
        } catch (LinkageError e) {
            // code that refers to missing classes cannot run
            return List.of();
        }
    }

    private static boolean isOpen(Field field) {
        if (!Modifier.isStatic(field.getModifiers()) || field.isSynthetic()) {
            return false;
        }
        if (!Modifier.isFinal(field.getModifiers())) {
            return true;
        }
        Object value = Snapshot.read(field, null);
        if (Loggers.isFromFactory(field, value)) {
            return false;
        }
        return value instanceof Enum<?> constant
                ? Mutability.hasState(constant)
                : Mutability.changeablePart(value) != null;
    }

    /** Records any change. Call this often enough that no change can be undone unnoticed. */
    void look() {
        if (places.isEmpty() || changed.get() != null || captured != null) {
            return;
        }
        List<Object> now = held();
        for (int i = 0; i < places.size(); i++) {
            if (now.get(i).equals(held.get(i))) {
                continue;
            }
            if (i < FIELDS.get(process).size()) {
                changed.compareAndSet(null, places.get(i).name());
            } else {
                captured = places.get(i).name();
            }
        }
    }

    /**
     * Throws if shared state has changed since the snapshot, or in an earlier run.
     *
     * @throws ProtocolException naming the state that changed or may have changed
     */
    void refuseChange() {
        look();
        String place = changed.get() != null ? changed.get() : captured;
        if (place != null) {
            throw new ProtocolException(
                    place + " may have changed during the run, and processes in different JVMs would not share it;"
                            + " make it a field of the process, or initialise it with its class if it is a constant");
        }
    }
}
