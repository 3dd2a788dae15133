package dev.earshot.runtime.instances;

import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An instance whose outcome has not been told. */
public final class UndecidedInstance<P extends RoundProcess<?, ?>> implements Instance<P> {
    /** The member that runs the instance. It gets each outcome before the askers do. */
    public interface Owner<P extends RoundProcess<?, ?>> {
        void ended(UndecidedInstance<P> it, Reply reply);

        void failedLater(Reply reply);

        @Nullable
        RunObserver<? super P> observer(long instance);
    }

    public final InstanceId name;

    /** Null unless a proposal has opened the instance. */
    public final @Nullable Object input;

    public final long since;
    public final List<Consumer<Reply>> askers = new ArrayList<>(1);

    /** Whether its number had been used when the member was admitted, so that it never ran. */
    public boolean isVoid;

    /** The process from which the input came. */
    final int origin;

    /** When it was first seen that a peer has left it. */
    OptionalLong desertedSince = OptionalLong.empty();

    /** When the peers were last asked whether they have joined it; at first, when it was opened. */
    long lookedUp;

    private final Owner<P> owner;

    public UndecidedInstance(InstanceId name, @Nullable Object input, int origin, long since, Owner<P> owner) {
        this.name = name;
        this.input = input;
        this.origin = origin;
        this.since = since;
        this.lookedUp = since;
        this.owner = owner;
    }

    public void ask(@Nullable Consumer<Reply> asker) {
        if (asker != null && !askers.contains(asker)) {
            askers.add(asker);
        }
    }

    private void reply(Reply.Kind kind, int number, @Nullable Object value) {
        Reply reply = new Reply(name.group(), name.instance(), kind, number, value);
        owner.ended(this, reply);
        askers.forEach(asker -> asker.accept(reply));
    }

    @Override
    public void output(int process, int round, Object value) {
        reply(Reply.Kind.OUTPUT, round, value);
    }

    @Override
    public void learned(int process, int from, Object value) {
        reply(Reply.Kind.LEARNED, from, value);
    }

    @Override
    public void failed(int process, ProcessFailure failure) {
        reply(Reply.Kind.FAILED, 0, failure.getMessage());
    }

    @Override
    public void failedLater(int process, ProcessFailure failure) {
        owner.failedLater(new Reply(name.group(), name.instance(), Reply.Kind.FAILED, 0, failure.getMessage()));
    }

    @Override
    public void absent(int process) {
        reply(Reply.Kind.ABSENT, 0, null);
    }

    @Override
    public @Nullable RunObserver<? super P> observer() {
        return owner.observer(name.instance());
    }
}
