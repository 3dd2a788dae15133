package dev.earshot.runtime.member;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RoundMachine;
import dev.earshot.runtime.progress.ProgressRules;
import dev.earshot.runtime.recovery.FlowControl;
import dev.earshot.runtime.recovery.PacedInstance;
import dev.earshot.runtime.recovery.PacedMember;
import dev.earshot.runtime.recovery.Recovery;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Shows a member to its {@link Recovery}, which hands back only the instances that it was given. */
@NullMarked
record MemberPace<P extends RoundProcess<?, ?>>(Turn<P> turn, LiveInstance.Table<P> live, LiveInstances<P> owner)
        implements PacedMember<P> {
    /** The recovery that the rules of the process ask for. */
    static <P extends RoundProcess<?, ?>> Recovery<P> recovery(
            ProcessContext<P> context, Turn<P> turn, LiveInstance.Table<P> live, LiveInstances<P> owner) {
        PacedMember<P> member = new MemberPace<>(turn, live, owner);
        if (context.hasFlowControl()) {
            return new FlowControl<>(context.n(), ProgressRules.liars(context.protocol(), context.n()), member);
        }
        return new Recovery<>() {};
    }

    @Override
    public long clock() {
        return turn.clock();
    }

    @Override
    public long quorumHeardAt() {
        return turn.quorumHeardAt();
    }

    @Override
    public long lastResultAt() {
        return turn.lastResultAt();
    }

    @Override
    public RoundMachine<P> of(PacedInstance<P> it) {
        return turn.of((LiveInstance<P>) it);
    }

    @Override
    public void afterEvent(PacedInstance<P> it) {
        owner.reclaimIfEnded((LiveInstance<P>) it);
    }

    @Override
    public List<LiveInstance<P>> instances() {
        return live.all();
    }

    @Override
    public int instanceCount() {
        return live.size();
    }

    @Override
    public void reconsider() {
        owner.reconsider(false);
    }
}
