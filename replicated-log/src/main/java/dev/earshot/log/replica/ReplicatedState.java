package dev.earshot.log.replica;

import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.ports.HostSettings;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.repair.LogLineage;
import dev.earshot.log.session.SessionTable;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.log.store.FailureRecordingStream;
import dev.earshot.log.store.WalEntry;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;

/** The replicated state, which follows from the decided slots: the application, sessions and membership. */
public final class ReplicatedState {
    /** The version of the part of a snapshot that precedes the application's bytes. Version 1 is written while it suffices. */
    private static final int FORMAT = 2;

    /** The highest level. */
    static final int LEVEL = 2;

    private static final byte[] EMPTY = {};

    final Membership membership;
    final SessionTable sessions;
    private final SlotProtocol protocol;
    private final StateMachinePort application;

    /** Identifies the founding of the log; 0 while none is known. */
    long lineage;

    /** The last applied slot; -1 while no founding is known. */
    long slot = -1;

    /** The index of the last applied command. */
    long index;
    /** What all members are known to understand; 1 is Earshot 0.4.0. It never falls, and any thread may read it. */
    volatile int level = 1;

    long time;
    private long answersHash;

    ReplicatedState(SlotProtocol protocol, StateMachinePort application) {
        this(protocol, application, HostSettings.shareOfHeap());
    }

    ReplicatedState(SlotProtocol protocol, StateMachinePort application, long memory) {
        this.sessions = new SessionTable(memory);
        this.membership = new Membership(protocol);
        this.protocol = protocol;
        this.application = application;
    }

    boolean isBlank() {
        return slot < 0;
    }

    void found(long newLineage, MembershipConfig genesis) {
        lineage = newLineage;
        slot = 0;
        membership.reset(List.of(new Membership.ConfigPeriod(1, genesis)));
    }

    /** Applies the next slot, and hands over the answers to each of its chunks that has any. */
    void apply(LogBatch batch, BiConsumer<RequestChunk, ChunkAnswers> answered) {
        slot++;
        if (batch.time() > time) {
            time = batch.time();
            try {
                application.advance(time);
            } catch (Throwable e) {
                throw new ReplicaHaltException("the state machine failed to advance its time", e);
            }
        }
        for (BatchItem part : batch.parts()) {
            if (part instanceof RequestChunk chunk) {
                ChunkAnswers answers = switch (sessions.judge(chunk)) {
                    case NEXT -> execute(chunk);
                    case REPEATED -> sessions.answersTo(chunk);
                    case EARLY -> null;
                    case EVICTED -> ChunkAnswers.evicted(chunk);
                };
                if (answers != null) {
                    answered.accept(chunk, answers);
                }
            } else if (part instanceof BatchItem.Takeover takeover) {
                membership.apply(slot, takeover);
            } else if (part instanceof BatchItem.MemberJoined seated) {
                membership.apply(slot, seated);
            } else if (part instanceof BatchItem.Upgraded) {
                level = LEVEL;
            }
        }
        membership.passed(slot);
    }

    /** The chunk with the relative deadlines of its commands so many milliseconds later. */
    RequestChunk prolonged(RequestChunk chunk, long millis) {
        if (millis == 0 || chunk.kind() != RequestChunk.Kind.COMMAND) {
            return chunk;
        }
        byte[][] commands = Arrays.stream(chunk.commands())
                .map(it -> application.prolong(it, millis))
                .toArray(byte[][]::new);
        return RequestChunk.of(
                chunk.session(), chunk.born(), chunk.number(), chunk.acknowledged(), chunk.kind(), commands);
    }

    private ChunkAnswers execute(RequestChunk chunk) {
        SessionTable.Answering answering = sessions.begin(chunk, slot, index + 1);
        for (byte[] bytes : chunk.commands()) {
            byte[] answer = switch (chunk.kind()) {
                case COMMAND -> command(bytes);
                case CHANGE -> change(bytes);
                case BARRIER -> EMPTY;
            };
            index++;
            answersHash = (answersHash + hash(answer)) * 0x9E3779B97F4A7C15L + 1;
            answering.add(answer);
        }
        return answering.end();
    }

    private byte[] command(byte[] command) {
        try {
            return application.apply(command);
        } catch (Throwable e) {
            throw new ReplicaHaltException("the state machine failed on the command with index " + (index + 1), e);
        }
    }

    private byte[] change(byte[] command) {
        try {
            return membership
                    .apply(slot, MembershipChange.of(command))
                    .orElse("")
                    .getBytes(StandardCharsets.UTF_8);
        } catch (MalformedException e) {
            return "the change is malformed".getBytes(StandardCharsets.UTF_8);
        }
    }

    private static int hash(byte[] answer) {
        if (answer.length <= 32) {
            return Arrays.hashCode(answer);
        }
        CRC32C crc = new CRC32C();
        crc.update(answer);
        return (int) crc.getValue();
    }

    /** A hash of all answers so far and of the application's state. */
    long digest() {
        try {
            return answersHash ^ application.digest();
        } catch (Throwable e) {
            throw new ReplicaHaltException("the state machine failed to give its digest", e);
        }
    }

    boolean snapshotsInBackground() {
        return application.snapshotsInBackground();
    }

    /** Captures the state. */
    StateMachinePort.Capture capture() {
        int agreed = level;
        int format = agreed == 1 && sessions.isWhole() ? 1 : FORMAT;
        long[] numbers = {lineage, slot, index, time, answersHash};
        List<Membership.ConfigPeriod> eras = List.copyOf(membership.eras());
        SessionTable.Capture table = sessions.capture();
        StateMachinePort.Capture user;
        try {
            user = application.snapshot();
        } catch (Throwable e) {
            throw new ReplicaHaltException("the state machine failed to take a snapshot", e);
        }
        return stream -> {
            DataOutputStream out = new DataOutputStream(stream);
            out.writeInt(format);
            for (long number : numbers) {
                out.writeLong(number);
            }
            if (format > 1) {
                out.writeInt(agreed);
            }
            out.writeInt(eras.size());
            for (Membership.ConfigPeriod era : eras) {
                byte[] config = MembershipConfig.CODEC.bytes(era.config());
                out.writeLong(era.from());
                out.writeInt(config.length);
                out.write(config);
            }
            table.writeTo(out);
            user.writeTo(stream);
        };
    }

    /** Whether a store has a seat in the snapshot that begins with these bytes. */
    boolean isSeatedIn(byte[] beginning, long disk) {
        ReplicatedState other = new ReplicatedState(protocol, application);
        try {
            other.restoreHead(new DataInputStream(new ByteArrayInputStream(beginning)));
        } catch (IOException | MalformedException e) {
            return false;
        }
        return other.membership.eras().stream()
                .flatMap(era -> era.config().seats().stream())
                .anyMatch(seat -> seat.disk() == disk);
    }

    private void restoreHead(DataInputStream in) throws IOException {
        int format = in.readInt();
        if (format < 1 || format > FORMAT) {
            throw new ReplicaHaltException(
                    "a snapshot has format " + format + ", and this release reads 1 to " + FORMAT + "; upgrade it");
        }

        lineage = in.readLong();
        slot = in.readLong();
        index = in.readLong();
        time = in.readLong();
        answersHash = in.readLong();
        level = format == 1 ? 1 : in.readInt();
        List<Membership.ConfigPeriod> eras = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            eras.add(new Membership.ConfigPeriod(
                    in.readLong(), MembershipConfig.CODEC.read(new ByteReader(in.readNBytes(in.readInt())))));
        }
        membership.reset(eras);
    }

    /** Replaces the state by a snapshot. */
    void restore(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(stream);
        restoreHead(in);
        sessions.restore(in);
        FailureRecordingStream watched = new FailureRecordingStream(stream);
        try {
            // the others did not get this call, so whatever it does to the state has to be replaced
            application.advance(time);
            application.restore(watched);
        } catch (Throwable e) {
            watched.check();
            throw new ReplicaHaltException("the state machine failed to restore the snapshot of slot " + slot, e);
        }
        watched.check();
    }

    /** The state of a log that does not run. A failure of its state machine is a {@link RefusedException}. */
    public static final class Offline {
        private final ReplicatedState state;

        /** A blank one. */
        public Offline(SlotProtocol protocol, StateMachinePort application) {
            state = new ReplicatedState(protocol, application);
        }

        /** The last applied slot, or -1. */
        public long slot() {
            return state.slot;
        }

        /** The index of the last applied command. */
        public long index() {
            return state.index;
        }

        /** Begins before the first slot. */
        public void found(WalEntry.Founded founded) {
            state.found(founded.lineage(), founded.config());
        }

        /** Begins with a snapshot. */
        public void restore(InputStream snapshot) throws IOException {
            try {
                state.restore(snapshot);
            } catch (ReplicaHaltException halt) {
                throw halt.refusal();
            }
        }

        /** Applies the next slot. */
        public void apply(LogBatch value) {
            try {
                state.apply(value, (chunk, answers) -> {});
            } catch (ReplicaHaltException halt) {
                throw halt.refusal();
            }
        }

        /** Captures it as the first snapshot of a new group. */
        public StateMachinePort.Capture refound(MembershipConfig config, long random) {
            state.lineage = LogLineage.after(state.lineage, random);
            state.membership.reset(List.of(new Membership.ConfigPeriod(state.slot + 1, config)));
            try {
                return state.capture();
            } catch (ReplicaHaltException halt) {
                throw halt.refusal();
            }
        }
    }
}
