package dev.earshot.runtime.akka;

import akka.actor.NoSerializationVerificationNeeded;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.specs.RoundProcess;

/** A command for a process: an action on its member, executed in the member's thread. */
@FunctionalInterface
interface MemberCommand<P extends RoundProcess<?, ?>> extends NoSerializationVerificationNeeded {
    /** Does it, at this time of {@link System#nanoTime}. */
    void at(MemberMachine<P> member, long now);
}
