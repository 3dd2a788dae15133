package dev.earshot.cli.log.resp;

import dev.earshot.cli.log.kv.Operation;
import dev.earshot.cli.log.kv.Reply;
import java.util.Iterator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** What the server does for one request: run an operation in the store, or reply by itself. */
sealed interface Step {
    /** The client's reply, once its turn has come. It takes the store's next reply if it needs one. */
    Reply replyFrom(Iterator<Reply> stored);

    /** The store replies. */
    non-sealed interface Stored extends Step {
        Operation operation();

        @Override
        default Reply replyFrom(Iterator<Reply> stored) {
            Reply reply = stored.next();
            return reply.isError() ? reply : finish(reply);
        }

        /** What the client gets for the store's reply, which is no error. */
        default Reply finish(Reply reply) {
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
    record Plain(Operation operation) implements Stored {}

    /** The client gets a function of it. */
    record Mapped(Operation operation, UnaryOperator<Reply> mapping) implements Stored {
        @Override
        public Reply finish(Reply reply) {
            return mapping.apply(reply);
        }
    }

    /** An error that Redis finds before it queues a command, so that it fails a whole transaction. */
    record Refused(Reply reply) implements Step {
        @Override
        public Reply replyFrom(Iterator<Reply> stored) {
            return reply;
        }
    }

    /** The member replies by itself, after the requests before it. */
    record Local(Supplier<Reply> reply) implements Step {
        @Override
        public Reply replyFrom(Iterator<Reply> stored) {
            return reply.get();
        }
    }

    /** The connection ends with this reply. */
    record Last(Reply reply) implements Step {
        @Override
        public Reply replyFrom(Iterator<Reply> stored) {
            return reply;
        }
    }

    static Step reply(Reply reply) {
        return new Local(() -> reply);
    }

    static Step error(String text) {
        return reply(Reply.error(text));
    }

    static Step refusal(String text) {
        return new Refused(Reply.error(text));
    }

    static Step wrongArity(String command) {
        return refusal("ERR " + arity(command));
    }

    /** The error for a wrong number of arguments, where Redis finds that only when the command runs. */
    static Step wrongArityLater(String command) {
        return error("ERR " + arity(command));
    }

    static String arity(String command) {
        return "wrong number of arguments for '" + command + "' command";
    }

    static Step syntaxError() {
        return error("ERR syntax error");
    }
}
