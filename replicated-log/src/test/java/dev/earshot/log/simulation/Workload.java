package dev.earshot.log.simulation;

import dev.earshot.log.history.Call;
import dev.earshot.log.ports.ReadCallback;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The clients: they call members and remote sessions, and write the histories. */
final class Workload {
    static final List<String> KEYS = List.of("cell", "sum", "list");
    private static final int REMOTE_CLIENT = 100;

    private final World world;
    private final List<RemoteClient> remotes = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private final int readPercent;
    private final int leasePercent;
    private int values;

    Workload(World world) {
        this.world = world;
        readPercent = world.anyOf(List.of(10, 40, 70));
        leasePercent = world.anyOf(List.of(0, 50, 90));
        for (int i = world.random.nextInt(3); i > 0; i--) {
            remotes.add(new RemoteClient(world, world.anyOf(world.ledgers), "c" + i));
        }
    }

    /** Calls for this long, in bursts. */
    void begin(long duration) {
        for (long i = world.scenario.brief() ? 1 : world.random.nextInt(1, 4) * duration / Scenario.TIMEOUT;
                i > 0;
                i--) {
            world.time.after(world.random.nextLong(duration), this::burst);
        }
    }

    /** Makes a few calls in quick succession, most of them at one machine. */
    void burst() {
        Machine favourite = world.anyOf(world.machines);
        long spread = world.between(Scenario.MILLI / 100, Scenario.TIMEOUT / 2);
        for (int i = !world.scenario.brief() && world.oneIn(20) ? 24 : world.random.nextInt(1, 5); i > 0; i--) {
            world.time.after(
                    world.random.nextLong(spread),
                    () -> call(world.oneIn(3) ? world.anyOf(world.machines) : favourite));
        }
    }

    /** For this long, reads at the machine whenever a write has completed at another, which is how a stale leader shows. */
    void watch(Machine machine, long duration) {
        LogOracle ledger = world.anyOf(world.ledgers);
        Machine other = world.anotherThan(machine);
        boolean byLease = world.random.nextInt(100) < leasePercent;
        long interval = world.about(Scenario.TIMEOUT / 2);
        read(machine.member(), ledger, byLease, ok -> {});
        for (long at = interval; at < duration; at += interval) {
            world.time.after(
                    at, () -> write(other.member(), ledger, ok -> read(machine.member(), ledger, byLease, done -> {})));
        }
    }

    /** A call that has neither completed nor died with its member. */
    Optional<String> unfinished() {
        waiting.removeIf(each -> each.sender instanceof Member member && !member.isAlive());
        return waiting.stream().findFirst().map(each -> each.call + " at " + each.sender + " still waits");
    }

    private void call(Machine machine) {
        LogOracle ledger = world.anyOf(world.ledgers);
        if (world.random.nextInt(100) >= readPercent) {
            if (remotes.isEmpty() || !world.oneIn(3)) {
                write(machine.member(), ledger, ok -> {});
            } else {
                RemoteClient remote = world.anyOf(remotes);
                remote.submit(new Write(remote, REMOTE_CLIENT + remotes.indexOf(remote), remote.ledger, ok -> {}));
            }
        } else if (world.oneIn(8)) {
            readStale(machine.member(), ledger);
        } else {
            read(machine.member(), ledger, world.random.nextInt(100) < leasePercent, ok -> {});
        }
    }

    void write(@Nullable Member member, LogOracle ledger, Consumer<Boolean> then) {
        if (member != null) {
            member.run(() -> member.replica(ledger).submit(new Write(member, member.machine.number, ledger, then)));
        }
    }

    void read(@Nullable Member member, LogOracle ledger, boolean byLease, Consumer<Boolean> then) {
        if (member != null) {
            member.run(() -> member.replica(ledger).read(byLease, new Read(member, ledger, byLease, then)));
        }
    }

    private void readStale(@Nullable Member member, LogOracle ledger) {
        if (member != null) {
            member.run(() -> {
                int position = member.state(ledger).applied();
                if (member.replica(ledger).position().stopped() == null) {
                    ledger.indexed(member.replica(ledger).applied(), position);
                }
                if (position < ledger.acknowledged()) {
                    world.count(Event.STALE_READ_BEHIND);
                }
            });
        }
    }

    private Call anyWrite() {
        String value = "v" + ++values;
        return switch (world.random.nextInt(4)) {
            case 0 -> Call.write("cell", value);
            case 1 -> Call.compareAndSet("cell", "v" + (values - world.random.nextInt(1, 4)), value);
            case 2 -> Call.increment("sum", 1);
            default -> Call.append("list", value);
        };
    }

    /** A call that is in the history. */
    private class Waiting {
        final Object sender;
        final LogOracle ledger;
        final Call call;
        final int operation;
        private final Consumer<Boolean> then;

        Waiting(Object sender, int client, LogOracle ledger, Call call, Consumer<Boolean> then) {
            this.sender = sender;
            this.ledger = ledger;
            this.call = call;
            this.then = then;
            this.operation = ledger.history.invoke(client, call);
        }

        void ok(@Nullable String result) {
            world.trace(sender.toString(), () -> ledger + " answers " + this + " with " + result);
            if (completes(true)) {
                ledger.history.ok(operation, result);
            }
        }

        void giveUp(String message) {
            world.trace(sender.toString(), () -> ledger + " fails " + this + ": " + message);
            if (completes(false)) {
                ledger.history.unknown(operation);
            }
        }

        private boolean completes(boolean ok) {
            boolean first = waiting.remove(this);
            boolean dead = sender instanceof Member member && !member.isAlive();
            world.check(first || dead, Check.NO_FAILURE, () -> this + " completes twice at " + sender);
            world.time.after(0, () -> then.accept(ok));
            return first;
        }
    }

    private final class Write extends Waiting implements SessionRequest {
        private final Command command;
        private final byte[] bytes;

        Write(Object sender, int client, LogOracle ledger, Consumer<Boolean> then) {
            super(sender, client, ledger, anyWrite(), then);
            int after = -1;
            for (Waiting each : waiting) {
                if (each instanceof Write write && write.sender.equals(sender) && write.ledger.equals(ledger)) {
                    after = write.command.number();
                }
            }
            command = ledger.newCommand(call, after);
            bytes = command.bytes(world.oneIn(3) ? world.random.nextInt(world.scenario.padding() + 1) : 0);
            waiting.add(this);
            world.trace(sender.toString(), () -> ledger + " is asked to " + command);
        }

        @Override
        public byte[] command() {
            return bytes;
        }

        @Override
        public void answered(long index, byte[] answer) {
            world.count(sender instanceof Member ? Event.COMMAND_ANSWERED : Event.REMOTE_COMMAND_ANSWERED);
            ok(Command.result(answer));
            ledger.answered(command, index);
        }

        @Override
        public void failed(RequestFailure failure, String message) {
            if (failure == RequestFailure.TIMEOUT) {
                world.count(Event.COMMAND_TIMED_OUT);
            }
            world.check(
                    failure != RequestFailure.EVICTED || world.scenario.has(Fault.SESSION_FLOOD),
                    Check.NO_FAILURE,
                    () -> "the session of " + sender + " is evicted without a cause");
            giveUp(message);
        }

        @Override
        public String toString() {
            return command.toString();
        }
    }

    private final class Read extends Waiting implements ReadCallback {
        private final Member member;
        private final boolean byLease;
        private final int knownBefore;
        private final long began = world.time.now();

        Read(Member member, LogOracle ledger, boolean byLease, Consumer<Boolean> then) {
            super(member, member.machine.number, ledger, Call.read(world.anyOf(KEYS)), then);
            this.member = member;
            this.byLease = byLease;
            this.knownBefore = ledger.acknowledged();
            waiting.add(this);
            world.trace(member.name(), () -> ledger + " is asked to " + this);
        }

        @Override
        public void ready(long index) {
            world.count(byLease ? Event.LEASE_READ : Event.LINEARIZABLE_READ);
            if (byLease && world.scenario.founders() > 1 && world.time.now() - began < world.scenario.latency()) {
                world.count(Event.LEASE_READ_AT_ONCE);
            }
            KeyValues state = member.state(ledger);
            ok(state.get(call.key()));
            ledger.read(member, knownBefore, state.applied());
            ledger.indexed(index, state.applied());
        }

        @Override
        public void failed(RequestFailure failure, String message) {
            giveUp(message);
        }

        @Override
        public String toString() {
            return call + (byLease ? " by lease" : "");
        }
    }
}
