package dev.earshot.verifier.validation;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.transition.Arrival;
import dev.earshot.verifier.transition.Definedness;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Compares one round: what is sent to whom, then the update of every process. */
final class RoundCase<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final World world;
    private final Compared comparison;
    private final RoundRelation round;
    private final List<Definedness> sendDefined;
    private final List<Definedness> updateDefined;
    private final List<Outgoing<Object>> sent = new ArrayList<>();
    /** What arrives, by receiver and sender, where messages may be altered. */
    private Object[][] arrived = {};

    RoundCase(Protocol<P> protocol, TransitionSystem system, World world, Compared comparison) {
        this.protocol = protocol;
        this.world = world;
        this.comparison = comparison;
        this.round = system.rounds().get(world.index);
        this.sendDefined = defined(round.sender());
        this.updateDefined = defined(round.process());
    }

    void compare() {
        Structure before = world.structure();
        PidSet threw = PidSet.empty();
        for (int q = 0; q < world.n; q++) {
            if (send(q, before)) {
                threw = threw.with(Pid.of(q));
            }
        }
        List<PidSet> heard = new ArrayList<>();
        for (PidSet set : world.heardOf().sets()) {
            heard.add(set.minus(threw));
        }
        if (round.arrival().isPresent()) {
            alter(round.arrival().get(), HeardOfSets.of(heard));
        } else if (!threw.isEmpty()) {
            world.hear(HeardOfSets.of(heard), arrived);
        }
        update();
    }

    /** Lets some messages arrive altered, and compares which ones with what was read of that. */
    private void alter(Arrival arrival, HeardOfSets heard) {
        arrived = new Object[world.n][world.n];
        List<HeardOfSets.Altered> altered = new ArrayList<>();
        for (int p = 0; p < world.n; p++) {
            for (int q = 0; q < world.n; q++) {
                Object message = sent.get(q).to(p);
                arrived[p][q] = message == null ? null : world.arriving(arrival.layout(), p, q, message);
                if (heard.of(Pid.of(p)).contains(q) && !Content.same(message, arrived[p][q])) {
                    altered.add(new HeardOfSets.Altered(Pid.of(p), Pid.of(q), arrived[p][q]));
                }
            }
        }
        world.hear(heard.altering(altered), arrived);
        Structure before = world.structure();
        for (int p : world.watched) {
            for (int q = 0; q < world.n; q++) {
                Map<Var, Value> variables =
                        Map.of(round.process(), new Value.Process(p), round.sender(), new Value.Process(q));
                comparison.equal(
                        "whether p" + p + " hears what p" + q + " sent",
                        world.heardOf().safelyHeard(Pid.of(p)).contains(q),
                        () -> JavaValues.truth(Evaluator.evaluate(arrival.safe(), before, variables)));
            }
        }
    }

    private ProcessHost<P> host(int p, Coins coins) {
        ProcessHost<P> host = protocol.host(world.n, Pid.of(p), world::coordinator, coins);
        protocol.fields().restore(host.process(), world.states.get(Tense.NOW)[p]);
        host.moveTo(world.round());
        return host;
    }

    private List<Definedness> defined(Var process) {
        return round.defined().stream()
                .filter(each -> each.process().orElseThrow() == process)
                .toList();
    }

    /** Compares what one process sends; tells whether the code threw, or sent what is not compared. */
    private boolean send(int q, Structure before) {
        Outgoing<Object> out = new Outgoing<>(world.n);
        sent.add(out);
        ProcessHost<P> host = host(q, Coins.none());
        Throwable thrown = Compared.thrownBy(() -> host.send(out));
        Map<Var, Value> variables = new HashMap<>();
        variables.put(round.sender(), new Value.Process(q));
        if (!comparison.defined("send of p" + q, thrown, sendDefined, before, variables)) {
            // a send that threw may be half made
            out.clear();
            return true;
        }
        for (int p : receivers(q)) {
            variables.put(round.process(), new Value.Process(p));
            boolean sends = JavaValues.truth(Evaluator.evaluate(round.sends(), before, variables));
            comparison.equal("whether p" + q + " sends to p" + p, out.to(p) != null, () -> sends);
            if (sends) {
                comparison.equal("the message of p" + q + " to p" + p, out.to(p), () -> message(before, variables));
            }
        }
        // what is altered holds no null, and that what is sent does not either is an obligation
        return round.arrival().isPresent()
                && IntStream.range(0, world.n).mapToObj(out::to).anyMatch(Content::holdsNull);
    }

    /** All processes; in large groups all for those that are watched only. */
    private int[] receivers(int q) {
        boolean all = Arrays.binarySearch(world.watched, q) >= 0;
        return all ? IntStream.range(0, world.n).toArray() : world.watched;
    }

    private Object message(Structure before, Map<Var, Value> variables) {
        return world.images().read(round.message(), (term, extra) -> {
            if (extra.isEmpty()) {
                return Evaluator.evaluate(term, before, variables);
            }
            Map<Var, Value> all = new HashMap<>(variables);
            all.putAll(extra);
            return Evaluator.evaluate(term, before, all);
        });
    }

    private void update() {
        Choices choices = new Choices(round.process(), round.coins(), world);
        Structure before = choices.made(world.structure(), round.operators());
        world.look(Root.Stage.ROUND, world.index, before);
        Structure.Builder builder = Structure.of(world.n);
        for (Layout.Update update : round.updates()) {
            States.update(update, before, builder, world);
        }
        Structure after = builder.build();
        for (int p : world.watched) {
            ProcessHost<P> host = host(p, choices.coins());
            Incoming<Object> slots = new Incoming<>(world.n);
            for (Pid q : world.heardOf().of(Pid.of(p))) {
                Object message = arrived.length == 0 ? sent.get(q.index()).to(p) : arrived[p][q.index()];
                if (message != null) {
                    slots.put(q.index(), message);
                }
            }
            Map<Var, Value> self = Map.of(round.process(), new Value.Process(p));
            round.waiting().ifPresent(waiting -> {
                Throwable asking = Compared.thrownBy(() -> host(p, Coins.none()).enough(slots.mailbox()));
                comparison.defined("enough of p" + p, asking, waiting, before, self);
            });
            Throwable thrown = Compared.thrownBy(() -> host.update(slots.mailbox()));
            if (comparison.defined("update of p" + p, thrown, updateDefined, before, self)) {
                States.compare(protocol, host.process(), p, after, world, comparison, "after the round");
                choices.compareTosses(p, comparison);
            }
        }
    }
}
