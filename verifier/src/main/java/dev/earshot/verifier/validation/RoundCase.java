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
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.formula.walk.EvaluationCost;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Compares one round: what is sent to whom, then the update of every process. */
final class RoundCase<P extends RoundProcess<?, ?>> {
    /** Divided by n, how many combinations of choices are tried. */
    private static final int MOST_ATTEMPTS = 200;

    private static final double AFFORDED = 3e6;

    private final Protocol<P> protocol;
    private final World world;
    private final Compared comparison;
    private final List<RoundSystem> forms;
    private final List<Outgoing<Object>> sent = new ArrayList<>();
    /** What arrives, by receiver and sender, where messages may be altered. */
    private Object[][] arrived = {};

    private final Hosts<P> hosts;

    /** Gives the process whose code runs, and sets the coins that it tosses. */
    interface Hosts<P extends RoundProcess<?, ?>> {
        ProcessHost<P> host(int p, Coins coins);
    }

    /** For new processes in the states of the case. */
    RoundCase(Protocol<P> protocol, List<RoundSystem> forms, World world, Compared comparison) {
        this(protocol, forms, world, comparison, (p, coins) -> {
            ProcessHost<P> host = protocol.host(world.n, Pid.of(p), world::coordinator, coins);
            protocol.fields().restore(host.process(), world.states.get(Tense.NOW)[p]);
            host.moveTo(world.round());
            return host;
        });
    }

    RoundCase(Protocol<P> protocol, List<RoundSystem> forms, World world, Compared comparison, Hosts<P> hosts) {
        this.hosts = hosts;
        this.protocol = protocol;
        this.world = world;
        this.comparison = comparison;
        RoundSystem first = forms.get(0);
        RoundSystem last = forms.get(forms.size() - 1);
        boolean isSame =
                last.variables().equals(first.variables()) && round(last).equals(round(first));
        this.forms = isSame ? List.of(first) : forms;
    }

    private RoundRelation round(RoundSystem form) {
        return form.rounds().get(world.index);
    }

    void compare() {
        Structure before = world.structure();
        for (RoundSystem form : forms) {
            before = Choices.ofSenders(round(form), world, before);
        }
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
        Optional<Arrival> arrival = round(forms.get(0)).arrival();
        if (arrival.isPresent()) {
            alter(arrival.get(), HeardOfSets.of(heard));
        } else if (!threw.isEmpty()) {
            world.hear(HeardOfSets.of(heard), arrived);
        }
        if (world.watched.length == world.n || cost(round(forms.get(0))) <= AFFORDED) {
            update();
        } else {
            comparison.leaveOut();
        }
    }

    /** Nested loops take too long to evaluate in the largest groups. */
    private double cost(RoundRelation round) {
        double cost = 0;
        for (MailboxOperator each : round.operators()) {
            cost += Math.pow(world.n, each.receivers().size())
                    * (EvaluationCost.of(each.member(), world.n) + EvaluationCost.of(each.key(), world.n));
        }
        for (Layout.Update each : round.updates()) {
            cost += Math.pow(world.n, each.arguments().size() - 1) * EvaluationCost.of(each.value(), world.n);
        }
        for (Definedness each : round.defined()) {
            cost += EvaluationCost.of(each.condition(), world.n);
        }
        return cost;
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
        forms.forEach(form -> compareSafe(round(form)));
    }

    private void compareSafe(RoundRelation round) {
        Arrival arrival = round.arrival().orElseThrow();
        Structure before = world.structure();
        for (int p : world.watched) {
            PidSet safe = world.heardOf().safelyHeard(Pid.of(p));
            for (int q = 0; q < world.n; q++) {
                Map<Var, Value> variables =
                        Map.of(round.process(), new Value.Process(p), round.sender(), new Value.Process(q));
                comparison.equal(
                        safe.contains(q),
                        () -> JavaValues.truth(Evaluator.evaluate(arrival.safe(), before, variables)),
                        "whether p%s hears what p%s sent",
                        p,
                        q);
            }
        }
    }

    private static List<Definedness> defined(RoundRelation round, Var process) {
        List<Definedness> own = new ArrayList<>();
        for (Definedness each : round.defined()) {
            if (each.process().orElseThrow() == process) {
                own.add(each);
            }
        }
        return own;
    }

    /** Compares what one process sends; tells whether the code threw, or sent what is not compared. */
    private boolean send(int q, Structure before) {
        Outgoing<Object> out = new Outgoing<>(world.n);
        sent.add(out);
        ProcessHost<P> host = hosts.host(q, Coins.none());
        Supplier<Throwable> thrown = Compared.once(() -> host.send(out));
        boolean goesOn = true;
        for (RoundSystem form : forms) {
            goesOn &= compareSent(round(form), q, thrown, before);
        }
        if (!goesOn) {
            // a send that threw may be half made
            out.clear();
            return true;
        }
        // what is altered holds no null, and that what is sent does not either is an obligation
        return round(forms.get(0)).arrival().isPresent()
                && IntStream.range(0, world.n).mapToObj(out::to).anyMatch(Content::holdsNull);
    }

    /** Tells whether the code went on with the numbers of the relation. */
    private boolean compareSent(RoundRelation round, int q, Supplier<Throwable> thrown, Structure before) {
        Outgoing<Object> out = sent.get(q);
        Map<Var, Value> variables = new HashMap<>();
        variables.put(round.sender(), new Value.Process(q));
        if (!comparison.defined("send of p" + q, thrown, defined(round, round.sender()), before, variables)) {
            return false;
        }
        for (int p : receivers(q)) {
            variables.put(round.process(), new Value.Process(p));
            boolean sends = JavaValues.truth(Evaluator.evaluate(round.sends(), before, variables));
            comparison.equal(out.to(p) != null, () -> sends, "whether p%s sends to p%s", q, p);
            if (sends) {
                comparison.equal(
                        out.to(p),
                        () -> message(round, before, variables, out.to(p)),
                        "the message of p%s to p%s",
                        q,
                        p);
            }
        }
        return true;
    }

    /** All processes; in large groups all for those that are watched only. */
    private int[] receivers(int q) {
        boolean all = world.watched.length < world.n && Arrays.binarySearch(world.watched, q) >= 0;
        return all ? IntStream.range(0, world.n).toArray() : world.watched;
    }

    private Object message(RoundRelation round, Structure before, Map<Var, Value> variables, Object sent) {
        return world.images(before, sent).read(round.message(), (term, extra) -> {
            if (extra.isEmpty()) {
                return Evaluator.evaluate(term, before, variables);
            }
            Map<Var, Value> all = new HashMap<>(variables);
            all.putAll(extra);
            return Evaluator.evaluate(term, before, all);
        });
    }

    private void update() {
        List<States.Step> steps = new ArrayList<>();
        for (RoundSystem form : forms) {
            RoundRelation round = round(form);
            Choices own = steps.isEmpty()
                    ? new Choices(round.process(), round.coins(), world)
                    : new Choices(round.process(), round.coins(), steps.get(0).choices());
            Structure before = own.made(world.structure(), round.operators());
            if (steps.isEmpty()) {
                comparison.look(Root.Stage.ROUND, world.index, before);
            }
            steps.add(States.Step.of(form, own, before, round.updates()));
        }
        Choices choices = steps.get(0).choices();
        for (int p : world.watched) {
            Incoming<Object> slots = new Incoming<>(world.n);
            for (Pid q : world.heardOf().of(Pid.of(p))) {
                Object message = arrived.length == 0 ? sent.get(q.index()).to(p) : arrived[p][q.index()];
                if (message != null) {
                    slots.put(q.index(), message);
                }
            }
            Throwable asking = round(forms.get(0)).waiting().isEmpty()
                    ? null
                    : Compared.thrownBy(() -> hosts.host(p, Coins.none()).enough(slots.mailbox()));
            ProcessHost<P> host = hosts.host(p, choices.coins());
            Supplier<Throwable> thrown = Compared.once(() -> host.update(slots.mailbox()));
            for (States.Step step : steps) {
                inSomeOrder(p, step, tried -> compareUpdate(p, host.process(), tried, asking, thrown));
            }
        }
    }

    private void compareUpdate(int p, P process, States.Step step, Throwable asking, Supplier<Throwable> thrown) {
        RoundRelation round = round(step.form());
        Map<Var, Value> self = Map.of(round.process(), new Value.Process(p));
        round.waiting()
                .ifPresent(
                        waiting -> comparison.defined("enough of p" + p, () -> asking, waiting, step.before(), self));
        if (comparison.defined("update of p" + p, thrown, defined(round, round.process()), step.before(), self)) {
            States.compare(protocol, process, p, step, world, comparison, "after the round");
            step.choices().compareTosses(p, comparison);
        }
    }

    /** Where a hash table decides, the code must agree with one of the choices. Of too many, the case says nothing. */
    private void inSomeOrder(int p, States.Step step, Consumer<States.Step> compare) {
        RoundRelation round = round(step.form());
        States.Step tried = step;
        long combinations = 0;
        for (int next = 0; next <= MOST_ATTEMPTS / world.n; next++) {
            try {
                compare.accept(tried);
                return;
            } catch (AssertionError difference) {
                if (next > 0) {
                    combinations = Math.max(combinations, tried.choices().combinations());
                } else if (round.operators().stream().anyMatch(each -> Tie.of(each) == Tie.UNKNOWN)) {
                    combinations = 1;
                }
                if (next >= combinations) {
                    throw difference;
                }
            }
            Choices other = step.choices().trying(p, next, round.coins());
            tried = States.Step.of(
                    step.form(), other, other.made(world.structure(), round.operators()), round.updates());
        }
        comparison.leaveOut();
    }
}
