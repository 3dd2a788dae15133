package dev.earshot.experiments.processes;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongFunction;

/**
 * A file that records what a process did during one JVM lifetime. Each turn is written before anything of it leaves the
 * process. It is not part of the journal, so it can show that a recovery was wrong.
 */
final class History<P extends RoundProcess<?, ?>> {
    private sealed interface Event {}

    /** Started or resumed; the state follows. */
    private record Entered(int round) implements Event {}

    private record Tossed(int round, boolean outcome) implements Event {}

    /** The state follows. */
    private record Closed(int round, PidSet heardOf, Cause cause) implements Event {}

    /** The message follows. */
    private record Altered(int round, Pid sender) implements Event {}

    /** The value follows. */
    private record Output(int round) implements Event {}

    private record Failed(int round, PidSet heardOf, String message, boolean inLockstep) implements Event {}

    private record Helped(RuntimeRule rule) implements Event {}

    private record Sidelined(PidSet members) implements Event {}

    private record Ended(End reason) implements Event {}

    private static final Codec<Event> EVENTS = Codec.of(Event.class);
    private static final Codec<Traffic> TRAFFIC = Codec.of(Traffic.class);

    private final Protocol<P> protocol;
    private final Codec<Object[]> states;
    private final Codec<Object> outputs;
    private final MessageCodec messages;
    private final ByteWriter turn = new ByteWriter();
    private final ByteWriter entry = new ByteWriter();
    private Traffic written = Traffic.NONE;

    History(Protocol<P> protocol) {
        this.protocol = protocol;
        this.messages = MessageCodec.of(protocol);
        this.states = Codec.ofStates(protocol, Integer.class);
        this.outputs = Codec.ofOutputs(protocol, Integer.class);
    }

    RunObserver<P> observer(long instance) {
        return new RunObserver<>() {
            @Override
            public void started(Pid p, P process) {
                resumed(p, 0, process);
            }

            @Override
            public void resumed(Pid p, int round, P process) {
                add(instance, new Entered(round), process, null);
            }

            @Override
            public void altered(int round, HeardOfSets.Altered it) {
                add(instance, new Altered(round, it.sender()), null, it.message());
            }

            @Override
            public void tossed(Pid p, int round, boolean outcome) {
                add(instance, new Tossed(round, outcome), null, null);
            }

            @Override
            public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {
                add(instance, new Closed(round, heardOf, cause), process, null);
            }

            @Override
            public void output(Pid p, int round, Object value) {
                add(instance, new Output(round), null, value);
            }

            @Override
            public void helped(Pid p, RuntimeRule rule) {
                add(instance, new Helped(rule), null, null);
            }

            @Override
            public void sidelines(Pid p, PidSet members) {
                add(instance, new Sidelined(members), null, null);
            }

            @Override
            public void failed(Pid p, int round, PidSet heardOf, ProcessFailure failure) {
                add(instance, new Failed(round, heardOf, failure.getMessage(), failure.isInLockstep()), null, null);
            }

            @Override
            public void ended(Pid p, End reason) {
                add(instance, new Ended(reason), null, null);
            }
        };
    }

    private void add(long instance, Event event, P process, Object value) {
        EVENTS.write(event, entry);
        if (process != null) {
            states.write(protocol.fields().values(process), entry);
        } else if (event instanceof Altered it) {
            messages.write(it.round(), value, entry);
        } else if (value != null) {
            outputs.write(value, entry);
        }
        turn.writeNumber(instance);
        turn.writeBytes(entry.take());
    }

    /** Ends a turn. */
    void write(Traffic sinceStart, OutputStream file) throws IOException {
        if (turn.size() == 0 && sinceStart.equals(written)) {
            return;
        }
        byte[] traffic = TRAFFIC.bytes(sinceStart.minus(written));
        written = sinceStart;
        int length = traffic.length + turn.size();
        file.write(ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(length)
                .put(traffic)
                .put(turn.take())
                .array());
    }

    /**
     * Tells observers what the process did.
     *
     * @param observers gives null for an instance that is not wanted
     * @return its traffic from the first turn on that has an instance from {@code first} on
     */
    Traffic read(Path file, Pid p, long first, LongFunction<RunObserver<P>> observers) throws IOException {
        Traffic sum = Traffic.NONE;
        boolean counts = false;
        P process = protocol.make();
        try (DataInputStream turns = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            while (true) {
                byte[] bytes = new byte[turns.readInt()];
                turns.readFully(bytes);
                ByteReader in = new ByteReader(bytes);
                Traffic traffic = TRAFFIC.read(in);
                while (in.remaining() > 0) {
                    long instance = in.readNumber();
                    byte[] event = in.readBytes();
                    counts |= instance >= first;
                    RunObserver<P> observer = observers.apply(instance);
                    if (observer != null) {
                        tell(ByteReader.ofOwn(event), p, process, observer);
                    }
                }
                sum = counts ? sum.plus(traffic) : sum;
            }
        } catch (EOFException e) {
            // nothing from an incomplete turn has left the process
            return sum;
        }
    }

    private void tell(ByteReader in, Pid p, P process, RunObserver<P> observer) {
        Event event = EVENTS.read(in);
        if (event instanceof Entered it) {
            protocol.fields().restore(process, states.read(in));
            observer.resumed(p, it.round(), process);
        } else if (event instanceof Closed it) {
            protocol.fields().restore(process, states.read(in));
            observer.closed(p, it.round(), it.heardOf(), it.cause(), process);
        } else if (event instanceof Altered it) {
            observer.altered(it.round(), new HeardOfSets.Altered(p, it.sender(), messages.read(it.round(), in)));
        } else if (event instanceof Tossed it) {
            observer.tossed(p, it.round(), it.outcome());
        } else if (event instanceof Output it) {
            observer.output(p, it.round(), outputs.read(in));
        } else if (event instanceof Helped it) {
            observer.helped(p, it.rule());
        } else if (event instanceof Sidelined it) {
            observer.sidelines(p, it.members());
        } else if (event instanceof Failed it) {
            observer.failed(p, it.round(), it.heardOf(), ProcessFailure.reported(it.message(), it.inLockstep()));
        } else {
            observer.ended(p, ((Ended) event).reason());
        }
    }
}
