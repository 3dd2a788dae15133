package dev.earshot.log.service.resp;

import dev.earshot.log.LogException;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.service.kv.KeyValueFormat;
import dev.earshot.log.service.kv.KeyValueOperation;
import dev.earshot.log.service.kv.RespReply;
import dev.earshot.log.service.resp.RespRequestReader.Request;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.redis.RedisCodecException;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the requests of one connection in order.
 *
 * <p>One <i>run</i> of requests is in flight at a time, and what arrives meanwhile forms the next. A run of reads is one
 * read of the log. A run with a write is one command, its reads included, so these see the connection's earlier writes
 * and not its later ones. The store may answer only the first part of a run; the rest goes into the next.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel whose write fails is closed
final class RespConnectionHandler extends ChannelInboundHandlerAdapter {
    /** A run has no more than this weight, unless it is one request. With as much queued, reading stops. */
    private static final int RUN_BYTES = 1 << 16;

    private static final int REPLY_BYTES = 16 << 20;
    /** With this much unsent, requests wait. It is large because clients write a whole pipeline before they read. */
    private static final int UNSENT_BYTES = 32 << 20;

    /** About what a word of a request takes on the heap beyond its weight. */
    private static final int WORD_BYTES = 32;

    /** About what a word takes on the heap beyond its weight, once it is a key or a value in the store. */
    private static final int STORED_WORD_BYTES = 80;

    /** A run that adds less to the store needs no allowance, since the connections are limited. */
    private static final int SMALL_GROWTH = 1 << 12;

    /** A client that sends or reads briskly for so long passes its turn on. */
    private static final int TURN_SECONDS = 5;

    private static final int RETRY_MILLIS = 10;
    private static final int LINGER_SECONDS = 2;
    private static final int UPGRADE_MILLIS = 200;
    private static final int UPGRADE_TRIES = 5;
    private static final String NO_EFFECT = "TRYAGAIN the command had no effect: ";
    private static final String NO_ANSWER = "the log does not answer; check that a majority of the members is up";
    private static final String NOT_UPGRADED =
            "it needs Earshot 0.5.0 at every member; upgrade and start the others, or remove them";

    private record Queued(RespRequestAction step, int weight, int words) {}

    /** @param added about the most bytes that they add to the store */
    private record Run(List<KeyValueOperation> operations, int added) {}

    /** What the last answer has shown about the first request in the queue. */
    private enum First {
        ORDINARY,
        /** It reads a key that is due, so it goes through the log. */
        DUE,
        /** Its reply is too large for the log, which has just moved its time; so it is read alone. */
        LARGE
    }

    private final DuplexChannel channel;
    private final KeyValueService service;
    private final RespSession client;
    private final RespRequestReader reader;
    private final LongConsumer growth;
    private final InFlightByteLimit answers;
    private final LargeTransferLimiter.Turn turn;
    private final ClientPace pace;
    private final int share;
    private final long largestReply;
    private final ArrayDeque<Queued> queue = new ArrayDeque<>();
    private First first = First.ORDINARY;

    /** The run in flight. Callbacks do not capture it, so closing frees it even while the log is stalled. */
    private volatile List<KeyValueOperation> running = List.of();

    /** Replies to reads that wait for a turn. They share their values with the store until they are sent. */
    private List<RespReply> parked = List.of();

    private int secondsInTurn;
    private boolean hasRepliedSinceTick;
    private long queued;
    private long queuedWords;
    private long unsent;
    private long held;
    private boolean inFlight;
    private boolean ending;

    /** Whether it asks for a turn only when more bytes have come. */
    private boolean isResting;

    private int reserved;
    private boolean hasAwaitedUpgrade;

    /** @param growth takes each change of {@link #held} */
    RespConnectionHandler(
            DuplexChannel channel,
            KeyValueService service,
            RespSession client,
            InFlightByteLimit answers,
            LargeTransferLimiter turns,
            LongConsumer growth) {
        this.turn = turns.new Turn(() -> channel.eventLoop().execute(this::granted));
        this.share = turns.share;
        this.largestReply = Math.min(REPLY_BYTES, turns.largestReply());
        this.answers = answers;
        this.channel = channel;
        this.service = service;
        this.client = client;
        this.growth = growth;
        this.pace = new ClientPace(share);
        this.reader = new RespRequestReader(client::isAuthenticated, share, this::received);
    }

    void start() {
        channel.pipeline().addLast(reader.handlers()).addLast(this);
    }

    /** The bytes of its requests and replies in memory. */
    long held() {
        return held;
    }

    /** Whether its client has hardly sent or read for a second, while it holds memory. */
    boolean isStalled() {
        return pace.isStalled();
    }

    /** Frees its memory now. TLS would keep the replies while it waits for the client to take its last record. */
    void evict() {
        if (channel.isOpen()) {
            channel.pipeline().firstContext().close();
        }
        abort();
    }

    /** Drops what waits, and closes at once. */
    void abort() {
        dropRequests();
        running = List.of();
        parked = List.of();
        turn.release();
        channel.close();
        account();
    }

    /** A second has passed. It does not count if the connection has only waited for the log. */
    void tick() {
        boolean counts = !inFlight || hasRepliedSinceTick;
        hasRepliedSinceTick = false;
        secondsInTurn = turn.isHeld() ? secondsInTurn + (counts ? 1 : 0) : 0;
        boolean wasStalled = pace.isStalled();
        pace.tick(counts && parked.isEmpty() && held > share, backlog());
        if (!channel.config().isAutoRead()) {
            pace.heldUp();
        }
        if (secondsInTurn >= TURN_SECONDS || pace.isStalled() != wasStalled) {
            secondsInTurn = 0;
            turn.release();
            granted();
        }
    }

    /** The bytes that the socket has not taken. Only this buffer knows how much of a large reply has left. */
    private long backlog() {
        ChannelOutboundBuffer out = channel.unsafe().outboundBuffer();
        return out == null ? 0 : out.totalPendingWriteBytes() - out.currentProgress();
    }

    private void received(int bytes) {
        pace.received(bytes);
        isResting = false;
        if (unfinished() > share) {
            account();
            mayRead();
        }
    }

    private void granted() {
        List<RespReply> replies = parked;
        parked = List.of();
        if (replies.isEmpty()) {
            // the request that asked for the turn may have been answered without it
            if (unfinished() <= share) {
                passTurn();
            }
            proceed();
        } else {
            completed(running, replies, null, First.ORDINARY);
        }
    }

    /** The memory of the request and the transaction that are being read. */
    private long unfinished() {
        return reader.weight() - reader.unallocated() + (long) WORD_BYTES * reader.words() + client.held();
    }

    /** About the most that they can come to. */
    private long expected() {
        return reader.isAnnounced() && !client.isInTransaction()
                ? unfinished() + reader.unallocated()
                : ReplicatedLog.MAX_COMMAND_BYTES;
    }

    /** Stops reading unless the queue has room, and what is being read is small, only trickles, or may grow. */
    private boolean mayRead() {
        boolean needsNoTurn = ending || unfinished() <= share || isResting || pace.isStalled();
        boolean may = queued < RUN_BYTES && (needsNoTurn || turn.take(expected()));
        if (!may) {
            channel.config().setAutoRead(false);
            pace.heldUp();
        }
        return may;
    }

    /** Replies to a client that does not read take no turn, which they would keep. */
    private boolean maySend(long bytes) {
        if (bytes <= share || pace.isNotReading()) {
            return true;
        }
        pace.asks();
        return turn.take(unsent + bytes);
    }

    private void passTurn() {
        if (turn.isHeld() && parked.isEmpty() && unfinished() + queued + unsent <= 2L * share) {
            secondsInTurn = 0;
            turn.release();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Request request = (Request) message;
        RespRequestAction step = client.interpret(request);
        add(
                step,
                request.weight() + (step instanceof RespRequestAction.Stored stored ? stored.weight() : 0),
                request.words().size() + (step instanceof RedisTransaction transaction ? transaction.words() : 0));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        isResting = unfinished() > share && parked.isEmpty() && turn.rests();
        proceed();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            add(new RespRequestAction.Last(RespReply.of(new byte[0])), 0, 0);
            proceed();
            if (channel.isOutputShutdown()) {
                channel.close();
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        abort();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof RedisCodecException malformed) {
            String why = malformed.getCause() == null ? malformed.getMessage() : "malformed line";
            add(new RespRequestAction.Last(RespReply.error("ERR Protocol error: " + why)), 0, 0);
        } else {
            abort();
        }
    }

    private void add(RespRequestAction step, int weight, int words) {
        if (!ending) {
            queue.add(new Queued(step, weight, words));
            queuedWords += words;
            queued += weight;
        }
        if (step instanceof RespRequestAction.Last) {
            ending = true;
            reader.stop();
        }
        if (queued >= RUN_BYTES) {
            channel.config().setAutoRead(false);
        }
    }

    private void dropRequests() {
        ending = true;
        reader.stop();
        queue.clear();
        queued = 0;
        queuedWords = 0;
    }

    private void proceed() {
        while (!inFlight && !queue.isEmpty() && unsent < UNSENT_BYTES) {
            if (queue.getFirst().step() instanceof RespRequestAction.Stored stored) {
                RespReply refusal = client.lateRefusal(stored);
                if (refusal == null) {
                    submit(nextRun());
                } else {
                    send(List.of(refusal));
                }
            } else {
                send(List.of());
            }
        }
        channel.config().setAutoRead(mayRead());
        account();
    }

    private void account() {
        long requests = reader.weight() - reader.unallocated() + queued + WORD_BYTES * (reader.words() + queuedWords);
        long change = (channel.isOpen() ? requests + client.held() + unsent : 0) - held;
        held += change;
        turn.uses(pace.isStalled() ? 0 : held);
        growth.accept(change);
    }

    private Run nextRun() {
        List<KeyValueOperation> run = new ArrayList<>();
        long weight = 0;
        int added = 0;
        for (Queued next : queue) {
            weight += next.weight();
            if (!run.isEmpty() && (weight > RUN_BYTES || first == First.LARGE)) {
                break;
            }
            if (next.step() instanceof RespRequestAction.Stored stored) {
                if (!run.isEmpty() && (stored.awaitsReplies() || !isAvailable(run.get(0)))) {
                    break;
                }
                KeyValueOperation operation = stored.operation();
                if (!run.isEmpty() && (!isAvailable(operation) || client.lateRefusal(stored) != null)) {
                    break;
                }
                run.add(operation);
                added += stored.grows() ? next.weight() + STORED_WORD_BYTES * next.words() : 0;
            }
        }
        return new Run(run, added);
    }

    private boolean isAvailable(KeyValueOperation operation) {
        return operation.version() == 1 || service.isUpgraded().getAsBoolean();
    }

    /** The log records that all members are upgraded only along with a command, so this sends empty ones. */
    private void awaitUpgrade(KeyValueOperation operation, int tries) {
        service.log()
                .append(KeyValueFormat.command(List.of()))
                .whenCompleteAsync(
                        (answer, failure) -> {
                            if (isAvailable(operation) || !channel.isOpen()) {
                                resume();
                            } else if (failure == null && tries > 0) {
                                channel.eventLoop()
                                        .schedule(
                                                () -> awaitUpgrade(operation, tries - 1),
                                                UPGRADE_MILLIS,
                                                TimeUnit.MILLISECONDS);
                            } else {
                                String why = failure == null ? NOT_UPGRADED : NO_ANSWER;
                                completed(
                                        List.of(operation),
                                        List.of(RespReply.error(NO_EFFECT + why)),
                                        null,
                                        First.ORDINARY);
                            }
                        },
                        channel.eventLoop());
    }

    private void submit(Run next) {
        List<KeyValueOperation> run = next.operations();
        int added = next.added();
        inFlight = true;
        running = run;
        boolean writes = false;
        boolean lists = false;
        for (KeyValueOperation operation : run) {
            writes |= operation.kind().writes();
            lists |= operation.kind().lists();
        }
        boolean isCommand = writes || first == First.DUE;
        if (!isAvailable(run.get(0))) {
            awaitUpgrade(run.get(0), hasAwaitedUpgrade ? 0 : UPGRADE_TRIES);
            hasAwaitedUpgrade = true;
            return;
        }
        reserved = lists ? InFlightByteLimit.BYTES / 2 : isCommand ? answerBytes(run) : 0;
        reserved = Math.min(InFlightByteLimit.BYTES, reserved + (added < SMALL_GROWTH ? 0 : added));
        if (reserved == 0
                || answers.take(
                        reserved,
                        () -> channel.eventLoop().execute(() -> allowed(added > 0, isCommand)),
                        () -> channel.eventLoop().execute(this::givenUp))) {
            ask(run, isCommand);
        }
    }

    private int answerBytes(List<KeyValueOperation> run) {
        return InFlightByteLimit.forAnswer(
                service.store().answerBytes(run), service.store().usage().longest());
    }

    private void givenUp() {
        reserved = 0;
        completed(
                running,
                Collections.nCopies(running.size(), RespReply.error(NO_EFFECT + NO_ANSWER)),
                null,
                First.ORDINARY);
    }

    private void allowed(boolean grows, boolean isCommand) {
        if (grows && client.isFull()) {
            resume();
        } else {
            ask(running, isCommand);
        }
    }

    private void ask(List<KeyValueOperation> run, boolean isCommand) {
        if (!channel.isOpen()) {
            resume();
        } else if (isCommand) {
            service.log()
                    .append(KeyValueFormat.command(run))
                    .whenCompleteAsync(
                            (answer, failure) -> completed(
                                    running,
                                    answer == null ? List.of() : KeyValueFormat.replies(answer.value()),
                                    failure,
                                    First.LARGE),
                            channel.eventLoop());
        } else {
            boolean isTimely = first == First.LARGE;
            service.log()
                    .read(
                            service.reads(),
                            store -> store.read(
                                    running,
                                    isTimely || store.usage().expiring() == 0
                                            ? 0
                                            : service.clock().millis()))
                    .whenCompleteAsync(
                            (answer, failure) ->
                                    completed(running, answer == null ? List.of() : answer.value(), failure, First.DUE),
                            channel.eventLoop());
        }
    }

    /** @param ifNone what it means if there is no reply */
    private void completed(
            List<KeyValueOperation> run, List<RespReply> replies, @Nullable Throwable failure, First ifNone) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof LogException full && full.reason() == LogException.Reason.OVERLOADED) {
            channel.eventLoop().schedule(this::resume, RETRY_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        if (cause instanceof LogException late && late.reason() == LogException.Reason.TIMEOUT) {
            answers.giveUp();
        }
        // those that have a turn may wait for the allowance, so a run that holds some of it must not wait for a turn
        if (reserved == 0 && channel.isOpen() && !maySend(size(replies))) {
            parked = replies;
            return;
        }
        first = cause == null && replies.isEmpty() ? ifNone : First.ORDINARY;
        try {
            send(
                    cause == null
                            ? replies
                            : run.stream()
                                    .map(operation -> failed(operation, cause))
                                    .toList());
        } catch (RuntimeException | OutOfMemoryError e) {
            // direct memory can run out; an exception in this callback would leave the client waiting
            abort();
        }
        resume();
    }

    private static long size(List<RespReply> replies) {
        long size = 0;
        for (RespReply reply : replies) {
            size += reply.size();
        }
        return size;
    }

    private void resume() {
        if (reserved > 0) {
            answers.release(reserved);
            reserved = 0;
        }
        inFlight = false;
        running = List.of();
        proceed();
    }

    static RespReply failed(KeyValueOperation operation, Throwable cause) {
        boolean neverApplied = cause instanceof LogException known && !known.mayHaveBeenApplied();
        return RespReply.error(
                operation.kind().writes() && !neverApplied
                        ? "UNKNOWN the command may or may not take effect: " + cause.getMessage()
                        : NO_EFFECT + cause.getMessage());
    }

    /** Sends these replies of the store, and the local ones among and after them. */
    private void send(List<RespReply> stored) {
        Iterator<RespReply> replies = stored.iterator();
        ByteBuf out = channel.alloc().ioBuffer();
        boolean last = false;
        while (!queue.isEmpty()
                && (replies.hasNext() || !(queue.getFirst().step() instanceof RespRequestAction.Stored))) {
            Queued next = queue.removeFirst();
            queued -= next.weight();
            queuedWords -= next.words();
            last = next.step() instanceof RespRequestAction.Last;
            RespReply reply = next.step().replyFrom(replies);
            if (reply.size() > largestReply) {
                reply = tooLarge(reply);
                last = true;
                dropRequests();
            } else if (client.speaksResp3()) {
                reply = reply.inResp3();
            }
            out.ensureWritable((int) reply.size());
            reply.parts().forEach(out::writeBytes);
        }
        write(out, last);
    }

    private RespReply tooLarge(RespReply reply) {
        String limit = reply.size() > REPLY_BYTES
                ? "16 MiB; ask for fewer keys"
                : largestReply + " bytes with this heap; ask for fewer keys, or give the member a larger heap";
        return RespReply.error("ERR the reply has " + reply.size() + " bytes, and the limit is " + limit);
    }

    private void write(ByteBuf out, boolean last) {
        if (out.capacity() > largestReply) {
            // a buffer grows in steps of up to 4 MiB, and counts in the budget as a whole
            out.capacity(out.writerIndex());
        }
        int size = out.capacity();
        unsent += size;
        pace.written(out.readableBytes());
        hasRepliedSinceTick = true;
        channel.writeAndFlush(out).addListener(written -> {
            boolean waited = unsent >= UNSENT_BYTES;
            unsent -= size;
            passTurn();
            if (last) {
                linger();
            } else if (waited) {
                channel.eventLoop().execute(this::proceed);
            }
            account();
        });
    }

    /** To close while the client is still writing would reset the connection, and lose the last reply. */
    private void linger() {
        if (channel.isInputShutdown()) {
            channel.close();
        } else {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            // without close_notify, a client takes the end for a truncation
            ChannelFuture notified = tls == null ? channel.newSucceededFuture() : tls.closeOutbound();
            notified.addListener(sent -> channel.shutdownOutput());
            channel.eventLoop().schedule(this::abort, LINGER_SECONDS, TimeUnit.SECONDS);
        }
    }
}
