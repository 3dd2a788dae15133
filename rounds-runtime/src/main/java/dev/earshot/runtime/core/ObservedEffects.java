package dev.earshot.runtime.core;

import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;

/** Passes effects on and tells an observer. */
final class ObservedEffects<P extends RoundProcess<?, ?>> implements Effects {
    private final Effects effects;
    private final RunObserver<? super P> observer;
    private final Pid self;
    private RoundMachine<P> machine;

    private ObservedEffects(Effects effects, RunObserver<? super P> observer, Pid self) {
        this.effects = effects;
        this.observer = observer;
        this.self = self;
    }

    static <P extends RoundProcess<?, ?>> RoundMachine<P> machine(
            ProcessContext<P> context, Effects effects, RunObserver<? super P> observer) {
        ObservedEffects<P> observed = new ObservedEffects<>(effects, observer, context.self());
        observed.machine = new RoundMachine<>(
                context, observed, (round, outcome) -> observer.tossed(context.self(), round, outcome));
        return observed.machine;
    }

    @Override
    public void started() {
        observer.started(self, machine.process());
        effects.started();
    }

    @Override
    public PidSet suspected() {
        return effects.suspected();
    }

    @Override
    public PidSet buried() {
        return effects.buried();
    }

    @Override
    public void helped(RuntimeRule rule) {
        observer.helped(self, rule);
        effects.helped(rule);
    }

    @Override
    public void sidelines(PidSet members) {
        observer.sidelines(self, members);
        effects.sidelines(members);
    }

    @Override
    public void send(int to, int round, SenderStatus progress, Object payload) {
        effects.send(to, round, progress, payload);
    }

    @Override
    public void broadcast(int round, SenderStatus progress, Object payload) {
        effects.broadcast(round, progress, payload);
    }

    @Override
    public void presence(int round, SenderStatus progress) {
        effects.presence(round, progress);
    }

    @Override
    public void setTimer(int round, long nanos) {
        effects.setTimer(round, nanos);
    }

    @Override
    public void roundClosed(int round, Cause cause) {
        machine.tellAltered(round, observer);
        observer.closed(self, round, machine.heard(), cause, machine.process());
        effects.roundClosed(round, cause);
    }

    @Override
    public void output(int round, Object value) {
        observer.output(self, round, value);
        effects.output(round, value);
    }

    @Override
    public void learned(int from, Object value) {
        observer.learned(self, value);
        effects.learned(from, value);
    }

    @Override
    public void ended(End reason) {
        observer.ended(self, reason);
        effects.ended(reason);
    }

    @Override
    public void failed(ProcessFailure failure) {
        if (failure.isInLockstep()) {
            machine.tellAltered(machine.round(), observer);
        }
        observer.failed(self, machine.round(), machine.heard(), failure);
        effects.failed(failure);
    }

    @Override
    public void persist(int round) {
        effects.persist(round);
    }

    @Override
    public void resumed(int round) {
        observer.resumed(self, round, machine.process());
        effects.resumed(round);
    }
}
