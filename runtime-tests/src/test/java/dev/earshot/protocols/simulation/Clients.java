package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.MILLISECOND;

import dev.earshot.protocols.simulation.Coverage.Path;
import dev.earshot.protocols.simulation.Violation.Check;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The workload. Each proposal has an input of its own, so a second vote or decision is seen to differ. */
final class Clients {
    /** A large value has some of these. */
    static final String PADDING = "-".repeat(500);

    private final World world;
    private final List<Name> proposed = new ArrayList<>();
    /** Reads do not shift the proposals and faults of a seed. */
    private final SeededRandom readerDice;

    private long lastNumber;
    private boolean stopped;

    Clients(World world) {
        this.world = world;
        this.readerDice = new SeededRandom(world.scenario.latency());
    }

    /** The instances that clients have proposed, in that order. */
    List<Name> proposed() {
        return proposed;
    }

    /** Drops the proposals that are yet to be made. */
    void stop() {
        stopped = true;
    }

    Name nextInstance() {
        lastNumber += world.dice.oneIn(10) ? world.dice.among(2, 3, 1000) : 1;
        return named(lastNumber);
    }

    Name named(long number) {
        Name name = new Name(world.dice.below(world.scenario.groups()), number);
        proposed.add(name);
        return name;
    }

    void act() {
        if (!proposed.isEmpty() && readerDice.oneIn(3)) {
            read(readerDice.among(world.hosts), readerDice.among(proposed), state -> {});
        }
        if (!proposed.isEmpty() && world.dice.oneIn(4)) {
            // mostly a recent one, which may still be open
            int age = (int) world.dice.spread(1, proposed.size());
            proposeToSome(proposed.get(proposed.size() - age));
        } else {
            proposeToSome(nextInstance());
        }
    }

    /** Each member gets the instances in an order of its own. */
    void overload() {
        int most = world.scenario.mostInstances();
        List<Name> burst = new ArrayList<>();
        for (long left = world.dice.between(most + 1, most > 4 ? most + 8 : 3L * most + 1); left > 0; left--) {
            burst.add(nextInstance());
        }
        for (Host host : world.hosts) {
            int first = world.dice.below(burst.size());
            int step = world.dice.among(1, burst.size() - 1);
            for (int i = 0; i < burst.size(); i++) {
                propose(host, burst.get((first + i * step) % burst.size()), reply -> {});
            }
        }
    }

    void mistype() {
        long huge = world.dice.oneIn(2) ? Wire.LAST_INSTANCE : world.dice.spread(1L << 20, Wire.LAST_INSTANCE / 2);
        proposeToSome(named(huge));
    }

    private void proposeToSome(Name name) {
        int chance = world.dice.oneIn(world.scenario.joining() ? 2 : 5) ? 60 : 100;
        Host relay = world.dice.oneIn(8) ? world.dice.among(world.hosts) : null;
        for (Host host : world.hosts) {
            if (!world.dice.percent(chance)) {
                continue;
            }
            if (relay != null && relay != host) {
                world.count(Path.FORWARDED_INPUT);
                submit(relay, host, name, reply -> world.safety.fail(Check.REPLIES, "a forwarded input gets " + reply));
            } else if (world.dice.oneIn(8)) {
                world.agenda.after(world.dice.spread(MILLISECOND, 300 * MILLISECOND), () -> {
                    if (!stopped) {
                        propose(host, name, reply -> {});
                    }
                });
            } else {
                propose(host, name, reply -> {});
            }
        }
    }

    void propose(Host host, Name name, Consumer<Reply> then) {
        boolean[] answered = {false};
        Runnable checkAbsent = world.safety.proposing(host.index, name);
        submit(host, host, name, reply -> {
            world.transcript.say(() -> "p" + host.index + " replies for " + name + ": " + Coverage.name(reply.kind())
                    + (reply.value() == null ? "" : " " + BatchEntryReader.show(reply.value())));
            if (answered[0] || reply.group() != name.group() || reply.instance() != name.number()) {
                world.safety.fail(Check.REPLIES, "a proposal for " + name + " gets the extra reply " + reply);
            }
            answered[0] = true;
            world.safety.outcome(host.index, reply);
            if (reply.kind() == Reply.Kind.ABSENT) {
                checkAbsent.run();
            }
            then.accept(reply);
        });
    }

    void read(Host host, Name name, Consumer<InstanceState> then) {
        boolean[] answered = {false};
        Consumer<InstanceState> check = world.safety.reading(host.index, name);
        host.read(name, state -> {
            world.transcript.say(() -> "p" + host.index + " reads " + name + ": " + Coverage.name(state.kind()));
            if (answered[0]) {
                world.safety.fail(Check.REPLIES, "a read of " + name + " gets the extra reply " + state);
            }
            answered[0] = true;
            check.accept(state);
            then.accept(state);
        });
    }

    private void submit(Host through, Host target, Name name, Consumer<Reply> asker) {
        if (through.isUp()) {
            Object input = input();
            world.transcript.say(() -> "client -> p" + through.index + ": " + name + " input "
                    + BatchEntryReader.show(input) + (through == target ? "" : " for p" + target.index));
            world.safety.proposed(name.group(), name.number(), input);
            through.request(new Frame.Input(target.index, name.group(), name.number(), input), asker);
        }
    }

    /** A member does not say for which group it asks. */
    Object joiningInput(long instance) {
        world.count(Path.JOINED_INSTANCE);
        Object input = input();
        for (Name name : proposed) {
            if (name.number() == instance) {
                world.safety.proposed(name.group(), instance, input);
            }
        }
        return input;
    }

    private Object input() {
        int value = world.dice.below(100_000);
        if (world.scenario.algorithm() == Algorithm.BEN_OR) {
            return value % 2 == 0;
        }
        return world.scenario.values() == String.class ? value + PADDING.repeat(world.dice.below(5)) : (Object) value;
    }
}
