package dev.earshot.log.typed;

import akka.actor.ActorSystem;
import akka.pattern.StatusReply;
import com.typesafe.config.Config;
import dev.earshot.runtime.typed.RejectingMailbox;

/** The mailbox of a log's actor. Akka creates it by its name in {@code reference.conf}. */
final class LogMailbox extends RejectingMailbox {
    LogMailbox(ActorSystem.Settings unusedSettings, Config config) {
        super(config);
    }

    @Override
    protected boolean reject(Object message, RuntimeException error) {
        if (message instanceof LogBehavior.Append<?> append) {
            append.replyTo().tell(StatusReply.error(error));
        } else if (message instanceof LogBehavior.Query<?, ?> query) {
            query.replyTo().tell(StatusReply.error(error));
        } else {
            return false;
        }
        return true;
    }
}
