package dev.earshot.runtime.typed;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import dev.earshot.runtime.core.RefusedException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Lets one actor of a system be a process at a time, and has its successor wait until the journal is closed. */
final class MemberActorRegistry implements Extension {
    static final ExtensionId<MemberActorRegistry> ID = new ExtensionId<>() {
        @Override
        public MemberActorRegistry createExtension(ActorSystem<?> system) {
            return new MemberActorRegistry();
        }
    };

    private final Map<String, ActorRef<?>> holders = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<?>> closing = new ConcurrentHashMap<>();
    private final Set<String> admitted = ConcurrentHashMap.newKeySet();
    private final Map<String, DecisionStreams<?>> streams = new ConcurrentHashMap<>();

    /**
     * Takes the process. The future completes when the last holder's journal is closed.
     *
     * @throws RefusedException if another actor has it
     */
    CompletableFuture<?> claim(MemberSetup<?> process, ActorRef<?> actor) {
        ActorRef<?> holder = holders.putIfAbsent(process.name(), actor);
        if (holder != null) {
            throw process.takenBy(holder.path().toString());
        }
        return closing.getOrDefault(process.name(), CompletableFuture.completedFuture(Done.done()));
    }

    /** The streams that the last holder has left at its restart, or else the new ones. */
    @SuppressWarnings("unchecked")
    <O> DecisionStreams<O> takeStreams(MemberSetup<?> process, DecisionStreams<O> fresh) {
        return (DecisionStreams<O>) Objects.requireNonNullElse(streams.remove(process.name()), fresh);
    }

    /** Whether the process has been admitted in this system. Its first start is then over. */
    boolean wasAdmitted(MemberSetup<?> process) {
        return admitted.contains(process.name());
    }

    void admitted(MemberSetup<?> process) {
        admitted.add(process.name());
    }

    void leaveStreams(MemberSetup<?> process, DecisionStreams<?> open) {
        streams.put(process.name(), open);
    }

    void release(MemberSetup<?> process, CompletableFuture<?> closed) {
        closing.put(process.name(), closed);
        var unused = closed.thenRun(() -> closing.remove(process.name(), closed));
        holders.remove(process.name());
    }
}
