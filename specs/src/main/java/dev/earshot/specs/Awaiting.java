package dev.earshot.specs;

import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Whose messages the {@code enough} of a round waits for. That is known of each {@code enough} that Earshot provides, so an
 * engine can let those processes say that they send nothing.
 *
 * @hidden
 */
@Internal
@NullMarked
public enum Awaiting {
    /** The author has overridden {@code enough}. */
    UNKNOWN,
    /** {@link Round#enough}: each process waits for all. */
    ALL,
    /** That of {@link CoordinatedProcess.ToCoordinator}: the coordinator waits for all, unless it has a majority. */
    ALL_AT_COORDINATOR,
    /** That of {@link CoordinatedProcess.FromCoordinator}: each process waits for its coordinator. */
    COORDINATOR;

    private static final ClassValue<Awaiting> OF_ROUNDS = new ClassValue<>() {
        @Override
        protected Awaiting computeValue(Class<?> round) {
            Class<?> owner;
            try {
                owner = round.getMethod("enough", Mailbox.class).getDeclaringClass();
            } catch (NoSuchMethodException e) {
                throw new LinkageError("every round has enough", e);
            }
            if (owner == CoordinatedProcess.ToCoordinator.class) {
                return ALL_AT_COORDINATOR;
            } else if (owner == CoordinatedProcess.FromCoordinator.class) {
                return COORDINATOR;
            }
            return owner == Round.class ? ALL : UNKNOWN;
        }
    };

    /** That of the rounds of this class. */
    public static Awaiting of(Class<?> round) {
        return OF_ROUNDS.get(round);
    }

    /**
     * Whether the rounds of an algorithm may end as soon as nobody has more to say. One that claims agreement runs for the sake
     * of a decision. Any other may use its rounds as a clock, as a failure detector or a lease does. Waiting and synchronous
     * algorithms announce silence in their own way.
     */
    public static boolean allowsSilence(Spec<?> spec) {
        return spec.synchrony() == Spec.Synchrony.SAFE_ALWAYS
                && !spec.agreements().isEmpty();
    }

    /** Those that the process waits for in its current round. */
    public PidSet awaitedBy(ProcessHost<?> host) {
        return switch (this) {
            case UNKNOWN -> PidSet.empty();
            case ALL -> everybody(host);
            case ALL_AT_COORDINATOR -> coordinates(host) ? everybody(host) : PidSet.empty();
            case COORDINATOR -> coordinator(host);
        };
    }

    /**
     * Those that wait for the process in its current round, and get no message from it. The process assumes that the others have
     * the same coordinator.
     *
     * @param sent what it sends in that round
     */
    public PidSet waitingInVainFor(ProcessHost<?> host, Outgoing<?> sent) {
        if (sent.isBroadcast()) {
            return PidSet.empty();
        }
        return switch (this) {
            case UNKNOWN -> PidSet.empty();
            case ALL -> omitted(everybody(host), sent);
            case ALL_AT_COORDINATOR ->
                sendsToCoordinator(host, sent) ? PidSet.empty() : omitted(coordinator(host), sent);
            case COORDINATOR -> coordinates(host) ? omitted(everybody(host), sent) : PidSet.empty();
        };
    }

    private static PidSet omitted(PidSet receivers, Outgoing<?> sent) {
        PidSet omitted = receivers;
        for (Pid receiver : receivers) {
            omitted = sent.to(receiver.index()) == null ? omitted : omitted.without(receiver);
        }
        return omitted;
    }

    private static PidSet everybody(ProcessHost<?> host) {
        return PidSet.all(host.process().n());
    }

    private static boolean coordinates(ProcessHost<?> host) {
        return coordinatorIndex(host) == host.process().id().index();
    }

    /** The usual case, which needs no set. */
    private static boolean sendsToCoordinator(ProcessHost<?> host, Outgoing<?> sent) {
        return sent.onlyDestination() == coordinatorIndex(host);
    }

    private static PidSet coordinator(ProcessHost<?> host) {
        int index = coordinatorIndex(host);
        return index >= 0 && index < host.process().n() ? PidSet.of(Pid.of(index)) : PidSet.empty();
    }

    /** In a sequence, the part that runs names the coordinator. An elected one may not exist yet, and is then -1. */
    private static int coordinatorIndex(ProcessHost<?> host) {
        if (host.joint != null) {
            return coordinatorIndex(host.joint.running());
        }
        Pid coordinator = host.process() instanceof CoordinatedProcess<?, ?> it ? it.coord() : null;
        return coordinator == null ? -1 : coordinator.index();
    }
}
