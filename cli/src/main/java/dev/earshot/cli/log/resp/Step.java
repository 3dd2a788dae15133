package dev.earshot.cli.log.resp;

import dev.earshot.cli.log.kv.Operation;
import dev.earshot.cli.log.kv.Reply;
import java.util.function.Supplier;

/** What a request asks for. */
sealed interface Step {
    /** The store replies. */
    record Stored(Operation operation) implements Step {}

    /** The member replies by itself, after the requests before it. */
    record Local(Supplier<Reply> reply) implements Step {}

    /** The connection ends with this reply. */
    record Last(Reply reply) implements Step {}

    static Step reply(Reply reply) {
        return new Local(() -> reply);
    }

    static Step error(String text) {
        return reply(Reply.error(text));
    }

    static Step wrongArity(String command) {
        return error("ERR wrong number of arguments for '" + command + "' command");
    }
}
