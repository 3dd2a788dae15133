package dev.earshot.protocols.transcripts;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.Effects;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.NullMessage;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RoundMachine;
import dev.earshot.runtime.core.SenderStatus;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.progress.TimeoutFloor;
import dev.earshot.runtime.text.DurationText;
import dev.earshot.specs.PidSet;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** One machine of a {@link ScriptedGroup}, whose effects become sentences. */
final class ScriptedProcess implements Effects, TimeoutFloor {
    /** @param payload null if the sender only announces its round */
    record Message(int from, int to, int round, SenderStatus status, Object payload) {}

    final RoundMachine<?> machine;

    private final ProcessContext<?> context;
    private final LongSupplier clock;
    private final Consumer<Message> network;
    private final Consumer<String> transcript;
    private final Set<RuntimeRule> helpers = EnumSet.noneOf(RuntimeRule.class);
    private PidSet suspected = PidSet.empty();
    private long closedOnSuspicion;
    private long floor;
    private int timerRound;
    private long deadline;
    private Object result;

    ScriptedProcess(
            ProcessContext<?> context, LongSupplier clock, Consumer<Message> network, Consumer<String> transcript) {
        this.context = context;
        this.clock = clock;
        this.network = network;
        this.transcript = transcript;
        this.machine = context.machine(this);
        if (context.hasFlowControl()) {
            machine.timer().setFloor(this);
        }
    }

    int index() {
        return context.self().index();
    }

    long deadline() {
        return deadline;
    }

    Object result() {
        return result;
    }

    void receive(Message message, long now) {
        long late = context.counts().late();
        if (message.payload() == null) {
            machine.present(message.from(), message.round(), message.status(), now);
        } else {
            machine.received(message.from(), message.round(), message.status(), message.payload(), now);
        }
        if (context.counts().late() > late) {
            say("drops the late message of p" + message.from() + " for round " + message.round());
        }
    }

    void runOutTimer(long now) {
        machine.timedOut(timerRound, now);
    }

    void suspect(PidSet processes, long now) {
        suspected = processes;
        machine.reconsider(now);
    }

    void setFloor(long nanos, long now) {
        floor = nanos;
        machine.reconsider(now);
    }

    @Override
    public long nanos(boolean isDecided, int awaited) {
        return floor;
    }

    @Override
    public boolean mayExceed(long timeout) {
        return floor > timeout;
    }

    @Override
    public PidSet suspected() {
        return suspected;
    }

    @Override
    public void send(int to, int round, SenderStatus status, Object payload) {
        say("sends p" + to + " " + text(payload) + " for round " + round + text(status));
        network.accept(new Message(index(), to, round, status, payload));
    }

    @Override
    public void broadcast(int round, SenderStatus status, Object payload) {
        say("sends all " + text(payload) + " for round " + round + text(status));
        toOthers(round, status, payload);
    }

    @Override
    public void presence(int round, SenderStatus status) {
        say("announces round " + round + text(status));
        toOthers(round, status, null);
    }

    private void toOthers(int round, SenderStatus status, Object payload) {
        IntStream.range(0, context.n())
                .filter(to -> to != index())
                .forEach(to -> network.accept(new Message(index(), to, round, status, payload)));
    }

    @Override
    public void setTimer(int round, long nanos) {
        timerRound = round;
        deadline = clock.getAsLong() + nanos;
        String length = nanos == TimeoutPolicy.LONGEST.toNanos() ? "never" : DurationText.of(Duration.ofNanos(nanos));
        say("sets the timer of round " + round + " to " + length + ", by " + ruleBehind(nanos));
    }

    /** A rule counts its help before it sets a timer. Only the alarm of a synchroniser is no help, since the policy chooses that. */
    private String ruleBehind(long nanos) {
        RuntimeRule rule = machine.timer().ruleBehind(nanos);
        if (rule == null) {
            return "its policy";
        }
        return helpers.contains(rule) ? rule.word() : "its synchroniser";
    }

    @Override
    public void roundClosed(int round, Cause cause) {
        String rule = context.closedOnSuspicion() > closedOnSuspicion ? "suspicion" : word(cause);
        closedOnSuspicion = context.closedOnSuspicion();
        say("closes round " + round + " with " + machine.heard() + ", by " + rule);
    }

    @Override
    public void output(int round, Object value) {
        result = value;
        say("decides " + value);
    }

    @Override
    public void learned(int from, Object value) {
        say("learns " + value + " from p" + from);
    }

    @Override
    public void helped(RuntimeRule rule) {
        helpers.add(rule);
        say("counts help by " + rule.word());
    }

    @Override
    public void ended(End reason) {
        say("ends: " + word(reason));
    }

    @Override
    public void failed(ProcessFailure failure) {
        throw new AssertionError(failure.toString());
    }

    private void say(String effect) {
        transcript.accept(context.self() + " " + effect);
    }

    private static String text(Object payload) {
        if (payload == NullMessage.SILENCE) {
            return "silence";
        }
        return payload == NullMessage.SENT ? "that it has nothing" : String.valueOf(payload);
    }

    private static String text(SenderStatus status) {
        return status == SenderStatus.WORKING ? "" : " (" + word(status) + ")";
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
