package dev.earshot.verifier.bytecode.tracing;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.engine.copies.ObjectCopies;
import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An algorithm and its claims in classes that are loaded anew, with a probe at each access to a state field. The probes
 * see instructions only, so the caller must know that the code uses no reflection.
 *
 * @param <P> the original process; the copies are of another class with the same name
 */
public final class TracedProtocol<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final Field listener;
    private final long traced;

    @SuppressWarnings("unchecked")
    private TracedProtocol(Protocol<P> original, long traced) throws NoSuchFieldException {
        this.traced = traced;
        Class<?> top = original.type();
        while (!ClassCopies.isOfModel(top.getSuperclass().getName())) {
            top = top.getSuperclass();
        }
        ClassLoader originals = original.type().getClassLoader();
        List<Field> fields = original.fields().fields();
        FieldProbes probes = new FieldProbes(originals, fields.subList(0, Math.min(Long.SIZE, fields.size())), top);
        ObjectCopies copies = new ObjectCopies(
                originals, new ClassCopies(original.type(), Map.of(), (file, bytes) -> probes.added(bytes)));
        Spec<P> claims = (Spec<P>) copies.copy(original.spec());
        Specification<P> same = spec -> spec.include(claims, name -> true);
        this.protocol = Protocol.of(original.makerOfCopies(it -> (P) copies.copy(it)), same);
        this.listener = copies.of(top).getDeclaredField(FieldProbes.LISTENER);
        listener.setAccessible(true);
    }

    /** The copy; empty if the algorithm is a sequence, has no state of its own, or holds what cannot be copied. */
    public static <P extends RoundProcess<?, ?>> Optional<TracedProtocol<P>> of(Protocol<P> original) {
        long traced = 0;
        List<Field> fields = original.fields().fields();
        for (int f = 0; f < Math.min(Long.SIZE, fields.size()); f++) {
            traced |= ClassCopies.isOfModel(fields.get(f).getDeclaringClass().getName()) ? 0 : 1L << f;
        }
        if (traced == 0 || ProtocolStructure.whole(original).isSequence()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new TracedProtocol<>(original, traced))
                    .filter(copy -> copy.protocol
                            .fields()
                            .names()
                            .equals(original.fields().names()));
        } catch (NoSuchFieldException | RuntimeException | LinkageError e) {
            return Optional.empty();
        }
    }

    /** The algorithm with its claims, in the new classes. */
    public Protocol<P> protocol() {
        return protocol;
    }

    /** As bits, the state fields that have probes: the first 64, except those that the model declares. */
    public long traced() {
        return traced;
    }

    /**
     * From now on, tells the listener of each access to a field of this process, before it is made: a read by the index
     * of the field, and a write by the complement of that index.
     */
    public void listen(Object process, @Nullable IntConsumer accesses) {
        try {
            listener.set(process, accesses);
        } catch (IllegalAccessException e) {
            throw new LinkageError("an accessible field is not accessible: " + listener, e);
        }
    }
}
