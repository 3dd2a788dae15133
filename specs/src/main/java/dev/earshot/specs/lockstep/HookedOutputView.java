package dev.earshot.specs.lockstep;

import dev.earshot.specs.Global;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.copies.ObjectCopies;
import dev.earshot.specs.engine.copies.OutputHook;
import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.lockstep.ToldResults.ClaimInState;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Shows a result at a process whose author has written {@code output()}. A claim may call that method and read the
 * fields behind it, and only the method must change. So the claim runs on a copy of the classes, in which the method
 * returns what {@link #shown} says.
 *
 * @param <P> the original processes; the copies are of another class with the same name
 * @hidden
 */
@Internal
@NullMarked
public final class HookedOutputView<P extends RoundProcess<?, ?>> implements ResultView<P> {
    /** The results that are shown to the claim which this thread evaluates, by process. */
    private static final ThreadLocal<IdentityHashMap<Object, Optional<?>>> TOLD =
            ThreadLocal.withInitial(IdentityHashMap::new);

    /** The classes are copied once, however many protocol objects have them. */
    private static final ClassValue<Map<Class<?>, ObjectCopies>> COPIES = new ClassValue<>() {
        @Override
        protected Map<Class<?>, ObjectCopies> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private static final int MOST_RECENT = 4096;

    /** The copy of a process, and the fields that the original had then. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Copy<P>(P process, Object[] fields) {}

    /** By process object. Each claim asks for the same ones, and the explorer does so in many states. */
    private final Map<P, Copy<P>> recent = Collections.synchronizedMap(new IdentityHashMap<>());

    private final Protocol<P> original;
    private final SequencePart holder;
    private final Map<String, Claim<P>> claims = new ConcurrentHashMap<>();

    /** Made on first use; a race only makes it twice. */
    private volatile @Nullable Protocol<P> copy;

    private volatile @Nullable String gap;

    HookedOutputView(Protocol<P> original, SequencePart holder) {
        this.original = original;
        this.holder = holder;
    }

    /** What {@code output()} of a copy returns. Only the copied classes call this. */
    public static Optional<?> shown(Optional<?> own, Object process) {
        return TOLD.get().getOrDefault(process, own);
    }

    @Override
    public void show(P process, Optional<?> result) {
        if (result.isPresent()) {
            TOLD.get().put(holder.in(process), result);
        } else {
            TOLD.get().remove(holder.in(process));
        }
    }

    @Override
    public boolean isInPlace() {
        return false;
    }

    @Override
    public Optional<String> gap() {
        return Optional.ofNullable(gap);
    }

    @Override
    @SuppressWarnings("unchecked")
    public Optional<ClaimInState<P>> of(ClaimInState<P> given) {
        try {
            ObjectCopies objects = COPIES.get(original.type()).computeIfAbsent(holder.type(), any -> hooked());
            Claim<P> claim =
                    claims.computeIfAbsent(given.claim().name(), any -> (Claim<P>) objects.copy(given.claim()));
            Global<P> now = copied(given.now(), objects);
            Global<P> earlier = claim instanceof Claim.OfPair ? copied(given.earlier(), objects) : now;
            return Optional.of(new ClaimInState<>(claim, earlier, now));
        } catch (IllegalArgumentException | UncheckedIOException | ProtocolException | LinkageError e) {
            gap = "\"" + given.claim().name() + "\" was not checked on forwarded decisions: that takes a copy of "
                    + original.name() + ", which has its own output(), and " + e.getMessage();
            return Optional.empty();
        }
    }

    private ObjectCopies hooked() {
        Class<?> declaring = Telling.declaringOutput(holder.type());
        if (ClassCopies.isOfModel(declaring.getName())) {
            throw new IllegalArgumentException(declaring + " is in a package of Earshot");
        }
        String file = ClassCopies.fileOf(declaring.getName());
        ClassLoader classes = new ClassCopies(
                original.type(),
                Map.of(),
                (name, bytes) -> name.equals(file) ? OutputHook.inserted(bytes, hook()) : bytes);
        return new ObjectCopies(original.type().getClassLoader(), classes);
    }

    private static Method hook() {
        try {
            return HookedOutputView.class.getMethod("shown", Optional.class, Object.class);
        } catch (NoSuchMethodException e) {
            throw new LinkageError("the hook of output() is missing", e);
        }
    }

    private Global<P> copied(Global<P> state, ObjectCopies objects) {
        List<P> processes = new ArrayList<>();
        for (int p = 0; p < state.n(); p++) {
            processes.add(copied(state.at(Pid.of(p)), objects));
        }
        return new CopiedState<>(state, processes);
    }

    private P copied(P process, ObjectCopies objects) {
        Copy<P> known = recent.get(process);
        if (known != null
                && known.process().round() == process.round()
                && original.fields().firstDifference(process, known.fields()).isEmpty()) {
            return known.process();
        }
        Protocol<P> copies = protocolOf(objects);
        Object[] fields = original.fields().values(process);
        ProcessHost<P> host = copies.host(process.n(), process.id(), process::rotating, Coins.none());
        copies.fields().restore(host.process(), (Object[]) objects.copy(fields));
        host.moveTo(process.round());
        if (recent.size() >= MOST_RECENT) {
            recent.clear();
        }
        recent.put(process, new Copy<>(host.process(), fields));
        return host.process();
    }

    @SuppressWarnings("unchecked")
    private Protocol<P> protocolOf(ObjectCopies objects) {
        Protocol<P> known = copy;
        if (known == null) {
            known = Protocol.of(original.makerOfCopies(it -> (P) objects.copy(it)), spec -> {});
            copy = known;
        }
        return known;
    }
}
