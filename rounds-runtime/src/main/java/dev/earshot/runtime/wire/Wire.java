package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.member.BatchCodec;
import dev.earshot.runtime.member.SendableValues;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Inputs;
import dev.earshot.specs.lockstep.OwnInputCheck;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * The binary form of everything sent between machines. Declared types determine the format; the bytes name no class.
 * The reading methods throw {@link MalformedException} and nothing else. One thread at a time writes messages of
 * rounds; all else is thread-safe.
 *
 * @hidden
 */
@Internal
public final class Wire {
    /** The first byte of every hello and greeting, which all releases read. */
    public static final int VERSION = 1;
    /** The highest version that this release speaks. A later release falls back to it. */
    public static final int LATEST = 6;

    /** The version that has brought silence. */
    static final int WITH_SILENCE = 6;

    /** The version of 0.9.0. A member that speaks only an earlier one is refused. */
    private static final int EARLIEST = 5;
    /** No header of a frame has more bytes. */
    public static final int LARGEST_HEADER = 46;
    /** Instances are numbered from 1 to this. */
    public static final long LAST_INSTANCE = 1L << 62;
    /** The maximum size of an input in bytes. */
    public static final int LARGEST_INPUT = 1 << 14;

    private static final int HELLO = 0;
    private static final int MESSAGES = 1;
    private static final int INPUT = 2;
    private static final int STATUS = 3;
    private static final int REPLY = 4;
    private static final int QUESTION = 5;
    private static final int RESULT = 6;
    private static final int ANSWER = 7;
    private static final int IN_GROUP = 8;
    private static final int BAR_REQUEST = 9;
    private static final int BAR_PAGE = 10;
    private static final int LOOKUP = 11;
    private static final int LOOKUP_ANSWER = 12;
    private static final int REPORTED_MESSAGES = 13;
    private static final int MESSAGES_WITH_LATENESS = 14;

    /** The first byte of all frames but hellos. */
    private static final int STAMPED = 2;

    private static final Reply.Kind[] KINDS = Reply.Kind.values();
    private static final InstanceState.Kind[] STATES = InstanceState.Kind.values();
    private static final Codec<String> TEXT = Codec.of(String.class);
    private static final Codec<Frame.Hello> HELLOS = Codec.of(Frame.Hello.class);
    private static final Codec<MemberStatus> STATUSES = Codec.of(MemberStatus.class);

    private final int n;
    private final int groups;
    private final boolean delays;
    private final Identity identity;
    private final HelloTrailerFormat trailers;
    private final BatchCodec batches;
    private final Codec<Object> inputs;
    private final Codec<Object> outputs;
    private final Inputs rules;
    private final OwnInputCheck<?> given;
    private final SendableValues sendable;

    /**
     * For this many groups of the same n members.
     *
     * @param values what the type parameter of the algorithm stands for
     * @param delays whether messages say how long they are to take, as in experiments
     * @throws dev.earshot.specs.ProtocolException if inputs, messages or results cannot be written as bytes
     */
    public Wire(String name, int n, int groups, Protocol<?> protocol, Class<?> values, boolean delays) {
        this(Identity.of(name, n, groups, protocol, values), n, groups, protocol, values, delays);
    }

    /** The same with an identity that is made already. */
    public Wire(Identity identity, int n, int groups, Protocol<?> protocol, Class<?> values, boolean delays) {
        this.n = n;
        this.groups = groups;
        this.delays = delays;
        MessageCodec messages = MessageCodec.of(protocol, values);
        this.batches = new BatchCodec(messages);
        this.inputs = Codec.ofInputs(protocol, values);
        this.outputs = Codec.ofOutputs(protocol, values);
        this.rules = protocol.inputs();
        this.given = new OwnInputCheck<>(protocol);
        this.sendable = new SendableValues(messages, outputs, values);
        this.identity = identity;
        this.trailers = new HelloTrailerFormat(identity);
    }

    /** What all members and clients must have in common. */
    public Identity own() {
        return identity;
    }

    /** Why a member that speaks at most this version is refused, and what to do; empty if it is not. */
    public static Optional<String> refusalOf(int version) {
        return version >= EARLIEST
                ? Optional.empty()
                : Optional.of("it runs a release before 0.9.0, which speaks version " + version
                        + " of the wire, and this Earshot needs version " + EARLIEST
                        + "; upgrade all members to 0.9.0 first");
    }

    /** Begins a hello. */
    public static void writeHeader(int from, Token token, ByteWriter out) {
        out.writeByte(VERSION);
        writeSender(from, token, out);
    }

    /** Begins any other frame; parts follow. */
    public static void writeHeader(int from, Token token, SenderJournalPosition stamp, ByteWriter out) {
        out.writeByte(STAMPED);
        writeSender(from, token, out);
        out.writeNumber(stamp.id());
        out.writeNumber(stamp.position());
    }

    private static void writeSender(int from, Token token, ByteWriter out) {
        out.writeNumber(from);
        out.writeNumber(token.high());
        out.writeNumber(token.low());
    }

    /** Writes a part of a frame other than its stamp, or a proposal of a client. */
    public void write(Frame.Part part, ByteWriter out) {
        if (part instanceof Frame.Messages messages) {
            boolean hasReport = BatchCodec.hasReport(messages.batch());
            boolean hasLateness = BatchCodec.hasLateness(messages.batch());
            out.writeByte(hasLateness ? MESSAGES_WITH_LATENESS : hasReport ? REPORTED_MESSAGES : MESSAGES);
            out.writeNumber(messages.group());
            out.writeBytes(batches.write(messages.batch()));
            if (delays) {
                BatchCodec.writeDelays(messages.batch(), out);
            }
            if (hasReport) {
                BatchCodec.writeReport(messages.batch(), out);
            }
            if (hasLateness) {
                BatchCodec.writeLateness(messages.batch(), out);
            }
        } else if (part instanceof Frame.Input input) {
            out.writeByte(INPUT);
            out.writeNumber(input.process());
            out.writeNumber(input.group());
            out.writeNumber(input.instance());
            inputs.write(input.value(), out);
        } else if (part instanceof CatchUpMessage message) {
            writeCatchUp(message, out);
        } else if (part instanceof BarMessage message) {
            writeBar(message, out);
        } else if (part instanceof LookupMessage message) {
            writeLookup(message, out);
        } else if (part instanceof HelloTrailer trailer) {
            trailers.write(trailer, out);
        } else {
            out.writeByte(HELLO);
            HELLOS.write((Frame.Hello) part, out);
        }
    }

    private void writeCatchUp(CatchUpMessage message, ByteWriter out) {
        if (message instanceof CatchUpMessage.Question question) {
            out.writeByte(QUESTION);
            question.missing().write(out);
        } else if (message instanceof CatchUpMessage.Result result) {
            out.writeByte(RESULT);
            out.writeNumber(result.instance());
            outputs.writeForOthers(result.value(), out);
        } else if (message instanceof CatchUpMessage.Answer answer) {
            out.writeByte(ANSWER);
            List.of(answer.held(), answer.forgotten(), answer.barred()).forEach(set -> set.write(out));
            out.writeNumber(answer.floor());
        } else if (message instanceof CatchUpMessage.InGroup wrapped) {
            out.writeByte(IN_GROUP);
            out.writeNumber(wrapped.group());
            writeCatchUp(wrapped.message(), out);
        }
    }

    private static void writeBar(BarMessage message, ByteWriter out) {
        if (message instanceof BarMessage.Request request) {
            out.writeByte(BAR_REQUEST);
            out.writeNumber(request.firstGroup());
        } else if (message instanceof BarMessage.Page page) {
            out.writeByte(BAR_PAGE);
            out.writeNumber(page.incarnation());
            out.writeNumber(page.firstGroup());
            out.writeNumber(page.nextGroup());
            page.heard().write(out);
        }
    }

    private void writeLookup(LookupMessage message, ByteWriter out) {
        if (message instanceof LookupMessage.Question question) {
            out.writeByte(LOOKUP);
            out.writeNumber(question.ticket());
            out.writeNumber(question.group());
            out.writeNumber(question.instance());
        } else if (message instanceof LookupMessage.Answer answer) {
            out.writeByte(LOOKUP_ANSWER);
            out.writeNumber(answer.ticket());
            out.writeByte(answer.state().kind().ordinal());
            if (answer.state().kind() == InstanceState.Kind.DECIDED) {
                outputs.writeForOthers(answer.state().result(), out);
            }
        }
    }

    /**
     * Reads a frame.
     *
     * @param proved whether a token is that of a process; without one, only a hello is read
     */
    public Frame read(byte[] bytes, BiPredicate<Integer, Token> proved) {
        ByteReader in = new ByteReader(bytes);
        int version = readVersion(in, STAMPED);
        int from = (int) in.readNumber(0, n - 1);
        Token token = new Token(in.readNumber(), in.readNumber());
        List<Frame.Part> parts = new ArrayList<>();
        if (version > VERSION) {
            parts.add(new SenderJournalPosition(in.readNumber(), in.readNumber(0, Long.MAX_VALUE)));
        }
        while (in.remaining() > 0) {
            int kind = in.readChoice(MESSAGES_WITH_LATENESS);
            if (kind == HELLO) {
                if (version > VERSION) {
                    throw new MalformedException("a hello has version " + VERSION + ", and this has " + version);
                }
                Frame.Hello hello = HELLOS.read(in);
                Optional<HelloTrailer> trailer = trailers.read(in);
                return new Frame(from, token, trailer.isEmpty() ? List.of(hello) : List.of(hello, trailer.get()));
            }
            if (version == VERSION) {
                throw new MalformedException(
                        "it is from p" + from + ", and " + refusalOf(VERSION).orElseThrow());
            }
            if (!proved.test(from, token)) {
                throw new MalformedException("it claims to be from p" + from + ", without the token of p" + from
                        + "; that is usual just after a start");
            }
            parts.add(readPart(kind, in));
        }
        return new Frame(from, token, parts);
    }

    private Frame.Part readPart(int kind, ByteReader in) {
        return switch (kind) {
            case MESSAGES, REPORTED_MESSAGES, MESSAGES_WITH_LATENESS -> readMessages(kind, in);
            case INPUT -> readInput(in);
            case QUESTION, RESULT, ANSWER -> readCatchUp(kind, in);
            case IN_GROUP ->
                new CatchUpMessage.InGroup((int) in.readNumber(1, groups - 1), readCatchUp(in.readByte(), in));
            case BAR_REQUEST -> new BarMessage.Request(readGroup(in));
            case BAR_PAGE ->
                new BarMessage.Page(in.readNumber(), readGroup(in), readGroup(in), InstanceBar.read(in, groups));
            case LOOKUP -> new LookupMessage.Question(in.readNumber(), readGroup(in), in.readNumber(1, LAST_INSTANCE));
            case LOOKUP_ANSWER -> new LookupMessage.Answer(in.readNumber(), readState(in));
            default -> throw new MalformedException("it has a part for clients");
        };
    }

    private int readGroup(ByteReader in) {
        return (int) in.readNumber(0, groups - 1);
    }

    private InstanceState readState(ByteReader in) {
        InstanceState.Kind kind = STATES[in.readChoice(InstanceState.Kind.GONE.ordinal())];
        return new InstanceState(kind, kind == InstanceState.Kind.DECIDED ? outputs.read(in) : null);
    }

    private CatchUpMessage readCatchUp(int kind, ByteReader in) {
        return switch (kind) {
            case QUESTION -> new CatchUpMessage.Question(readSet(in));
            case RESULT -> new CatchUpMessage.Result(in.readNumber(1, LAST_INSTANCE), outputs.read(in));
            case ANSWER ->
                new CatchUpMessage.Answer(readSet(in), readSet(in), readSet(in), in.readNumber(0, LAST_INSTANCE));
            default -> throw new MalformedException("it has a part of kind " + kind + " for a group");
        };
    }

    private static InstanceSet readSet(ByteReader in) {
        return InstanceSet.read(in, InstanceSet.exact());
    }

    private static int readVersion(ByteReader in, int highest) {
        int version = in.readByte();
        if (version < VERSION || version > highest) {
            throw new MalformedException(
                    "it has version " + version + " of the wire, and this Earshot has version " + highest);
        }
        return version;
    }

    private Frame.Messages readMessages(int kind, ByteReader in) {
        int group = (int) in.readNumber(0, groups - 1);
        Batch batch = batches.read(in.readBytes());
        if (batch.highest() > LAST_INSTANCE) {
            throw new MalformedException("it has an instance above " + LAST_INSTANCE);
        }
        if (delays) {
            BatchCodec.readDelays(batch, in);
        }
        if (kind != MESSAGES) {
            BatchCodec.readReport(batch, in);
        }
        if (kind == MESSAGES_WITH_LATENESS) {
            BatchCodec.readLateness(batch, in);
        }
        return new Frame.Messages(group, batch);
    }

    private Frame.Input readInput(ByteReader in) {
        int process = (int) in.readNumber(0, n - 1);
        int group = (int) in.readNumber(0, groups - 1);
        long instance = in.readNumber(1, LAST_INSTANCE);
        int before = in.remaining();
        Object value = inputs.read(in);
        if (before - in.remaining() > LARGEST_INPUT) {
            throw new MalformedException("an input has more than " + LARGEST_INPUT + " bytes");
        }
        return new Frame.Input(process, group, instance, value);
    }

    /**
     * Wraps an input as other members read it, so that the caller may change the original.
     *
     * @throws IllegalArgumentException if no proof covers it, or they cannot read it
     */
    public Frame.Input input(int process, int group, long instance, Object value) {
        requireInstance("propose", group, instance);
        Object own = rules.copy(value, process);
        rules.require(own, process, n);
        given.require(own, process, n);
        byte[] bytes;
        Object copy;
        try {
            bytes = inputs.bytes(own);
            copy = inputs.read(new ByteReader(bytes));
        } catch (RuntimeException e) {
            String why =
                    e.getMessage() + (e instanceof ProtocolException ? "" : "; values(…) names the type of the values");
            throw new IllegalArgumentException(
                    StateFields.show(value) + " is not a valid input of " + identity.text() + ": " + why, e);
        }
        if (bytes.length > LARGEST_INPUT) {
            throw new IllegalArgumentException("an input of " + bytes.length + " bytes, and the limit is "
                    + LARGEST_INPUT + "; propose its hash or its key");
        }
        return new Frame.Input(process, group, instance, copy);
    }

    /** Lets the steps of the process fail if a message or their result cannot be sent. */
    public void guard(ProcessContext<?> context) {
        sendable.guard(context);
    }

    /**
     * Checks the numbers that a user has given.
     *
     * @param verb what the user wants to do in the instance
     * @throws IllegalArgumentException if there is no such instance
     */
    public void requireInstance(String verb, int group, long instance) {
        if (instance < 1 || instance > LAST_INSTANCE) {
            throw new IllegalArgumentException(
                    "cannot " + verb + " in instance " + instance + "; choose an instance number from 1 to 2^62");
        }
        if (group < 0 || group >= groups) {
            throw new IllegalArgumentException("cannot " + verb + " in group " + group + "; the setting groups is "
                    + groups + ", and groups are numbered from 0");
        }
    }

    /** What a member says first to a client. */
    static void writeGreeting(String greeting, ByteWriter out) {
        out.writeByte(VERSION);
        TEXT.write(greeting, out);
    }

    static Greeting readGreeting(String expected, ByteReader in) {
        readVersion(in, VERSION);
        Greeting found = new Greeting(TEXT.read(in));
        if (!found.text().startsWith(expected)) {
            throw new MalformedException("it is " + found.owner() + ", and " + expected + " is expected");
        }
        return found;
    }

    /** Names a process of a group in messages. */
    public static String owner(int process, String group) {
        return "p" + process + " of '" + group + "'";
    }

    /** Reads the answer to a question, where nothing was proposed. */
    public static MemberStatus readStatus(ByteReader in) {
        if (in.readByte() != STATUS) {
            throw new MalformedException("it is not a status");
        }
        return STATUSES.read(in);
    }

    /** A client asks for the status. */
    public static void writeQuestion(ByteWriter out) {
        out.writeByte(STATUS);
    }

    /** Reads what a client has sent. */
    public void readRequests(ByteReader in, Consumer<Frame.Input> proposals, Runnable question) {
        while (in.remaining() > 0) {
            switch (in.readByte()) {
                case INPUT -> proposals.accept(readInput(in));
                case STATUS -> question.run();
                default -> throw new MalformedException("it is not a request");
            }
        }
    }

    /** Writes a status for a client. */
    public static void write(MemberStatus status, ByteWriter out) {
        out.writeByte(STATUS);
        STATUSES.write(status, out);
    }

    /** Writes a reply for a client. An old result that no client can read becomes a failure of this request. */
    public void write(Reply reply, ByteWriter out) {
        int start = out.size();
        String obstacle;
        try {
            writeWhole(reply, out);
            if (out.size() - start <= Connection.LARGEST) {
                return;
            }
            obstacle = "it has " + (out.size() - start) + " bytes, and the limit is " + Connection.LARGEST;
        } catch (ProtocolException e) {
            obstacle = e.getMessage();
        }
        out.cut(start);
        String why =
                "the result of instance " + reply.instance() + " can be read only in the JVM of a member: " + obstacle;
        writeWhole(new Reply(reply.group(), reply.instance(), Reply.Kind.FAILED, 0, why), out);
    }

    private void writeWhole(Reply reply, ByteWriter out) {
        out.writeByte(REPLY);
        out.writeNumber(reply.group());
        out.writeNumber(reply.instance());
        out.writeByte(reply.kind().ordinal());
        out.writeNumber(reply.number());
        if (reply.isResult()) {
            outputs.writeForOthers(reply.value(), out);
        } else if (reply.kind() == Reply.Kind.FAILED) {
            TEXT.write((String) reply.value(), out);
        }
    }

    /** Reads what a member has sent to a client. */
    public void readAnswers(ByteReader in, Consumer<Reply> replies, Consumer<MemberStatus> statuses) {
        while (in.remaining() > 0) {
            switch (in.readByte()) {
                case REPLY -> replies.accept(readReply(in));
                case STATUS -> statuses.accept(STATUSES.read(in));
                default -> throw new MalformedException("it is not an answer");
            }
        }
    }

    private Reply readReply(ByteReader in) {
        int group = (int) in.readNumber(0, groups - 1);
        long instance = in.readNumber();
        Reply.Kind kind = KINDS[in.readChoice(KINDS.length - 1)];
        int number = (int) in.readNumber(0, kind == Reply.Kind.LEARNED ? n - 1 : Integer.MAX_VALUE);
        Object value = switch (kind) {
            case OUTPUT, LEARNED -> outputs.read(in);
            case FAILED -> TEXT.read(in);
            case ABSENT, BUSY -> null;
        };
        return new Reply(group, instance, kind, number, value);
    }
}
