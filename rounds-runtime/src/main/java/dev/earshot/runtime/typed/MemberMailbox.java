package dev.earshot.runtime.typed;

import akka.actor.ActorSystem;
import akka.pattern.StatusReply;
import com.typesafe.config.Config;

/** The mailbox of a member. Akka creates it by its name in {@code reference.conf}. */
final class MemberMailbox extends RejectingMailbox {
    MemberMailbox(ActorSystem.Settings unusedSettings, Config config) {
        super(config);
    }

    @Override
    protected boolean reject(Object message, RuntimeException error) {
        return fail(message, error);
    }

    /** Answers a command with the error. Returns false if the message expects no answer. */
    static boolean fail(Object message, RuntimeException error) {
        if (message instanceof MemberBehavior.Propose<?, ?> propose) {
            propose.replyTo().tell(StatusReply.error(error));
        } else if (message instanceof MemberBehavior.Read<?, ?> read) {
            read.replyTo.tell(StatusReply.error(error));
        } else if (message instanceof MemberBehavior.Forget<?, ?> forget) {
            forget.replyTo().tell(StatusReply.error(error));
        } else if (message instanceof MemberBehavior.GetStatus<?, ?> question) {
            question.replyTo().tell(StatusReply.error(error));
        } else if (message instanceof DecisionSubscription<?, ?> stream) {
            stream.fail(error);
        } else {
            return false;
        }
        return true;
    }
}
