package dev.earshot.log.service.resp;

import dev.earshot.log.service.kv.KeyValueOperation;
import dev.earshot.log.service.kv.RespReply;
import java.util.Iterator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** What the server does for one request: run an operation in the store, or reply by itself. */
sealed interface RespRequestAction {
    /** The client's reply, once its turn has come. It takes the store's next reply if it needs one. */
    RespReply replyFrom(Iterator<RespReply> stored);

    /** The store replies. */
    non-sealed interface Stored extends RespRequestAction {
        KeyValueOperation operation();

        @Override
        default RespReply replyFrom(Iterator<RespReply> stored) {
            RespReply reply = stored.next();
            return reply.isError() ? reply : finish(reply);
        }

        /** What the client gets for the store's reply, which is no error. */
        default RespReply finish(RespReply reply) {
            return reply;
        }

        /** Whether it can make the store larger. */
        default boolean grows() {
            return operation().kind().grows();
        }

        /** The bytes of earlier requests that the operation holds. */
        default int weight() {
            return 0;
        }

        /** Whether the operation is made from the replies to earlier requests. */
        default boolean awaitsReplies() {
            return false;
        }
    }

    /** The client gets the store's reply. */
    record Plain(KeyValueOperation operation) implements Stored {}

    /** The client gets a function of it. */
    record Mapped(KeyValueOperation operation, UnaryOperator<RespReply> mapping) implements Stored {
        @Override
        public RespReply finish(RespReply reply) {
            return mapping.apply(reply);
        }
    }

    /** An error that Redis finds before it queues a command, so that it fails a whole transaction. */
    record Refused(RespReply reply) implements RespRequestAction {
        @Override
        public RespReply replyFrom(Iterator<RespReply> stored) {
            return reply;
        }
    }

    /** The member replies by itself, after the requests before it. */
    record Local(Supplier<RespReply> reply) implements RespRequestAction {
        @Override
        public RespReply replyFrom(Iterator<RespReply> stored) {
            return reply.get();
        }
    }

    /** The connection ends with this reply. */
    record Last(RespReply reply) implements RespRequestAction {
        @Override
        public RespReply replyFrom(Iterator<RespReply> stored) {
            return reply;
        }
    }

    static RespRequestAction reply(RespReply reply) {
        return new Local(() -> reply);
    }

    static RespRequestAction error(String text) {
        return reply(RespReply.error(text));
    }

    static RespRequestAction refusal(String text) {
        return new Refused(RespReply.error(text));
    }

    static RespRequestAction wrongArity(String command) {
        return refusal("ERR " + arity(command));
    }

    /** The error for a wrong number of arguments, where Redis finds that only when the command runs. */
    static RespRequestAction wrongArityLater(String command) {
        return error("ERR " + arity(command));
    }

    static String arity(String command) {
        return "wrong number of arguments for '" + command + "' command";
    }

    static RespRequestAction syntaxError() {
        return error("ERR syntax error");
    }
}
