package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.prove.reduction.schemes.Instance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The work on one model, done in the order of its cost, and the instances that it finds lacking. */
final class Agenda {
    /** So many instances are worth a further call of the solver, unless all others cost much more. */
    private static final int BATCH = 12;

    /** By how much an instance may cost more than the cheapest of its batch. */
    private static final int MUCH_MORE = 3;

    /** A batch is at least this fraction of the known instances. */
    private static final int GROWTH = 16;

    /** By how many instances of equal cost a batch may be larger. */
    private static final int LARGEST_BATCH = 60;

    private record Sender(Instance instance, int conditions) {}

    private final Map<Cell, Sender> senders = new HashMap<>();
    private final List<Deque<Runnable>> byCost = new ArrayList<>();
    private final Map<Instance, Integer> lacking = new LinkedHashMap<>();
    private final long mostSteps;
    private final int batch;
    private long steps;
    private int cost;
    private int cheapest = Costs.MOST;

    /** @param known how many instances the solver has, since a call costs more the more it has */
    Agenda(long mostSteps, int known) {
        this.batch = Math.max(BATCH, known / GROWTH);
        this.mostSteps = mostSteps;
        for (int i = 0; i <= Costs.MOST; i++) {
            byCost.add(new ArrayDeque<>());
        }
    }

    /** The cost of the work at hand. */
    int cost() {
        return cost;
    }

    long steps() {
        return steps;
    }

    /** Counts a step, and tells whether it may still be taken. */
    boolean step() {
        return ++steps <= mostSteps;
    }

    /** Does the work when all that is cheaper is done. Nothing is cheaper than the work that led to it. */
    void at(int least, Runnable work) {
        if (step() && least <= Costs.MOST) {
            byCost.get(Math.max(least, cost)).add(work);
        }
    }

    void lacks(Instance instance) {
        lacking.putIfAbsent(instance, cost);
        cheapest = Math.min(cheapest, cost);
    }

    /**
     * Asks for a sender in the mailbox. A batch has only the one with most conditions, who often satisfies the others too.
     *
     * @param conditions a measure of how much the instance says of the sender
     */
    void lacksSender(Cell mailbox, Instance instance, int conditions) {
        Sender sender = new Sender(instance, conditions);
        Sender earlier = senders.get(mailbox);
        if (earlier == null || earlier.conditions() < sender.conditions()) {
            if (earlier != null) {
                lacking.remove(earlier.instance());
            }
            senders.put(mailbox, sender);
            lacks(instance);
        }
    }

    boolean lacksNothing() {
        return lacking.isEmpty();
    }

    /** Works until enough instances are lacking, and returns them with their costs. */
    Map<Instance, Integer> run() {
        for (; cost <= Math.min(Costs.MOST, cheapest + MUCH_MORE) && lacking.size() < batch; cost++) {
            Deque<Runnable> work = byCost.get(cost);
            while (!work.isEmpty() && step() && lacking.size() < batch + LARGEST_BATCH) {
                work.poll().run();
            }
        }
        return lacking;
    }
}
