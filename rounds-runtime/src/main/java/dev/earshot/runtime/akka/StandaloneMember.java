package dev.earshot.runtime.akka;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.BatchCodec;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.member.MemberSettings;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Objects;

/**
 * One process of a group, alone in this JVM: the others run elsewhere, on machines of their own, and it knows of them only what they
 * send. Its results come to the {@link Learner} that it was made with.
 *
 * <p>Instances are numbered 1, 2, 3, … by those who use the group. When a process starts one, or hears of one that others have
 * started, it takes part in those before it too, if it was told what to propose in them.
 *
 * @param <I> the inputs of the algorithm
 */
public final class StandaloneMember<I> implements AutoCloseable {
    private final int n;
    private final Pid self;
    private final BatchCodec frames;
    private final Actors actors;
    private final Starting<?, I> starting;

    private StandaloneMember(int n, Pid self, BatchCodec frames, Actors actors, Starting<?, I> starting) {
        this.n = n;
        this.self = self;
        this.frames = frames;
        this.actors = actors;
        this.starting = starting;
    }

    /** One process of this algorithm in a group of n, to be started. */
    public static <I, O, P extends RoundProcess<I, O>> StandaloneBuilder<I, O, P> of(
            int n, Pid self, Protocol<P> protocol) {
        return new StandaloneBuilder<>(n, self, protocol);
    }

    /** Starts instances at the one member that there is, in order, each once. */
    private static final class Starting<P extends RoundProcess<?, ?>, I> {
        final Mailboxes<P> mailboxes;
        final StandaloneBuilder<I, ?, P> settings;
        /** The last instance that was started; used by the thread of the process only. */
        long last;

        Starting(StandaloneBuilder<I, ?, P> settings) {
            this.settings = settings;
            this.mailboxes = new Mailboxes<>(1, StandaloneBuilder.MAIL_BOUND);
            this.last = settings.first - 1;
        }

        void propose(long instance, I input) {
            mailboxes.tell(0, (member, now) -> {
                if (instance > last) {
                    join(member, instance - 1, now);
                    start(member, instance, input, now);
                }
            });
        }

        /** Starts all up to this one in which it has not taken part, as far back as instances can be under way. */
        void join(MemberMachine<P> member, long upTo, long now) {
            if (settings.inputs == null || upTo <= last) {
                return;
            }
            for (long next = Math.max(last + 1, upTo - StandaloneBuilder.MOST_INSTANCES); next <= upTo; next++) {
                start(member, next, settings.inputs.apply(next), now);
            }
        }

        private void start(MemberMachine<P> member, long instance, I input, long now) {
            last = instance;
            member.start(
                    instance,
                    Objects.requireNonNull(input, "input"),
                    new OwnInstance<>(instance, settings.learner),
                    now);
        }
    }

    static <I, O, P extends RoundProcess<?, ?>> StandaloneMember<I> start(StandaloneBuilder<I, O, P> settings) {
        Starting<P, I> starting = new Starting<>(settings);
        BatchCodec writing = new BatchCodec(settings.codec);
        MemberMachine<P> member = new MemberMachine<>(
                ProcessContext.of(settings.protocol, settings.n, settings.self, settings.policy),
                Faults.seeded(0).from(settings.self, settings.n),
                (to, batch) -> settings.network.send(Pid.of(to), writing.write(batch)),
                new MemberSettings<>(
                        StandaloneBuilder.MOST_INSTANCES,
                        StandaloneBuilder.MOST_INSTANCES,
                        MemberSettings.SOON,
                        settings.seed,
                        settings.journal,
                        starting::join));
        return new StandaloneMember<>(
                settings.n,
                settings.self,
                new BatchCodec(settings.codec),
                Actors.start(List.of(member), starting.mailboxes, 1),
                starting);
    }

    /**
     * Takes part in the instance with this input. If it takes part already, since it heard of the instance before, nothing happens:
     * then its input is another one.
     *
     * @param instance its number, from 1
     */
    public void propose(long instance, I input) {
        starting.propose(instance, Objects.requireNonNull(input, "input"));
    }

    /**
     * A frame came from another process: whoever calls this knows from which one, by the connection and not by what it says.
     *
     * @return whether it was one; otherwise it is dropped, and nothing else happens
     * @throws IllegalArgumentException if it came from no other process of the group
     */
    public boolean receive(Pid from, byte[] frame) {
        if (from.index() >= n || from.equals(self)) {
            throw new IllegalArgumentException("a frame from " + from + " at " + self + " in a group of " + n);
        }
        try {
            starting.mailboxes.deliver(from.index(), 0, frames.read(frame));
            return true;
        } catch (MalformedException e) {
            return false;
        }
    }

    /** Stops the process; returns when it has stopped, but at once on its own thread. */
    @Override
    public void close() {
        if (starting.mailboxes.isOwnThread()) {
            actors.terminate();
        } else {
            actors.close();
        }
    }
}
