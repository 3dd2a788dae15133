package examples;

import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Multi-Paxos, after the TLA+ specification of Chand, Liu and Stoller (FM 2016).
 *
 * <p>One phase 1 serves all slots, and a proposer goes on proposing in its ballot. Changed: a ballot is the number of
 * the phase in which the process in turn starts it; an acceptor keeps only its last vote in each slot; a proposer's
 * commands are all its input. Left out: preemption messages.
 */
public final class MultiPaxos extends RoundProcess<Integer, Integer> {
    record Vote(int bal, Integer val) {}

    record Votes(Map<Integer, Vote> voted) {}

    record TwoA(int bal, Map<Integer, Integer> decrees) {}

    Integer command;
    boolean ambitious = true;
    int pBal = -1;
    int nextSlot;
    Map<Integer, Integer> decrees = new HashMap<>();
    int aBal = -1;
    Map<Integer, Vote> aVoted = new HashMap<>();
    Map<Integer, Integer> chosen = new HashMap<>();

    @Override
    protected void init(Integer input) {
        command = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1a(), new Phase1b(), new Phase2a(), new Phase2b());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Phase1a extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ambitious && id().equals(rotating(phase()))) {
                out.broadcast(phase());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                aBal = Math.max(aBal, in.max());
            }
        }
    }

    final class Phase1b extends Round<Votes> {
        @Override
        public void send(Outbox<Votes> out) {
            if (aBal == phase()) {
                out.send(rotating(phase()), new Votes(Map.copyOf(aVoted)));
            }
        }

        @Override
        public void update(Mailbox<Votes> in) {
            if (in.isMajority()) {
                pBal = phase();
                decrees = new HashMap<>();
                nextSlot = 0;
                for (Votes promise : in) {
                    for (int slot : promise.voted().keySet()) {
                        Vote vote = promise.voted().get(slot);
                        if (in.forAll(m -> !m.voted().containsKey(slot) || m.voted().get(slot).bal() <= vote.bal())) {
                            decrees.put(slot, vote.val());
                        }
                        nextSlot = Math.max(nextSlot, slot + 1);
                    }
                }
            }
            if (pBal >= 0 && nextSlot < Integer.MAX_VALUE && coin()) {
                decrees.put(nextSlot, command);
                nextSlot++;
            }
        }
    }

    final class Phase2a extends Round<TwoA> {
        @Override
        public void send(Outbox<TwoA> out) {
            if (pBal >= 0) {
                out.broadcast(new TwoA(pBal, Map.copyOf(decrees)));
            }
        }

        @Override
        public void update(Mailbox<TwoA> in) {
            if (in.isEmpty()) {
                return;
            }
            TwoA m = in.maxBy(TwoA::bal);
            if (m.bal() >= aBal) {
                aBal = m.bal();
                for (int slot : m.decrees().keySet()) {
                    aVoted.put(slot, new Vote(m.bal(), m.decrees().get(slot)));
                }
            }
        }
    }

    final class Phase2b extends Round<Votes> {
        @Override
        public void send(Outbox<Votes> out) {
            out.broadcast(new Votes(Map.copyOf(aVoted)));
        }

        @Override
        public void update(Mailbox<Votes> in) {
            for (int slot : aVoted.keySet()) {
                Vote vote = aVoted.get(slot);
                if (in.count(m -> vote.equals(m.voted().get(slot))) > n() / 2) {
                    chosen.put(slot, vote.val());
                }
            }
            ambitious = coin();
        }
    }

    // The rest is the proof. It argues about each slot s on its own.

    /** The ballot of the vote in a slot, or -1. */
    int bal(int s) {
        return aVoted.containsKey(s) ? aVoted.get(s).bal() : -1;
    }

    Integer val(int s) {
        return aVoted.get(s).val();
    }

    boolean votes(int s, Integer v) {
        return aVoted.containsKey(s) && val(s).equals(v);
    }

    boolean proposes(int s, Integer v) {
        return decrees.containsKey(s) && decrees.get(s).equals(v);
    }

    static boolean inAllSlots(Map<Integer, ?> slots, Predicate<Integer> test) {
        return slots.keySet().stream().allMatch(test);
    }

    static boolean promised(Global<MultiPaxos> g, int b) {
        return 2 * g.count(r -> r.aBal >= b) > g.n();
    }

    /** No majority holds, or will ever hold, votes of ballot b in slot s. */
    static boolean dead(Global<MultiPaxos> g, int s, int b) {
        return 2 * g.count(r -> r.aBal > b && r.bal(s) != b) > g.n();
    }

    /** Every future leader hears of a vote in slot s that is later than ballot b. */
    static boolean overtaken(Global<MultiPaxos> g, int s, int b) {
        return 2 * g.count(r -> r.bal(s) > b) > g.n();
    }

    static boolean isCommand(Global<MultiPaxos> g, Integer v) {
        return g.exists(q -> q.command.equals(v));
    }

    /** Whether p gets the promise of q in the round Phase1b that starts here. */
    static boolean promises(Global<MultiPaxos> g, MultiPaxos q, MultiPaxos p) {
        return g.heard(p, q) && q.aBal == g.phase() && p.id().equals(q.rotating(g.phase()));
    }

    static boolean isElected(Global<MultiPaxos> g, MultiPaxos p) {
        return 2 * g.count(q -> promises(g, q, p)) > g.n();
    }

    static boolean choicesAgree(Global<MultiPaxos> g) {
        return g.forAll(p -> g.forAll(q ->
                inAllSlots(p.chosen, s -> !q.chosen.containsKey(s) || p.chosen.get(s).equals(q.chosen.get(s)))));
    }

    static boolean choicesAreCommands(Global<MultiPaxos> g) {
        return g.forAll(p -> inAllSlots(p.chosen, s -> isCommand(g, p.chosen.get(s))));
    }

    static final class Claims implements Specification<MultiPaxos> {
        @Override
        public void specify(Spec<MultiPaxos> spec) {
            spec.property("one value is chosen in a slot", MultiPaxos::choicesAgree);
            spec.property("only commands are chosen", MultiPaxos::choicesAreCommands);
            spec.reachable("a second slot is chosen", g -> g.exists(p -> p.chosen.containsKey(1)));

            ballots(spec);
            rivals(spec);
            choices(spec);
            origins(spec);
        }

        /** 1. A ballot has one leader, who proposes one value for each slot. */
        private static void ballots(Spec<MultiPaxos> spec) {
            spec.invariant("no ballot is ahead", g -> g.forAll(p -> p.aBal <= g.phase() && p.pBal <= g.phase()));
            spec.invariant("the new ballot is unused", g -> g.forAll(p ->
                            p.pBal < g.phase() && inAllSlots(p.aVoted, s -> p.bal(s) < g.phase())))
                    .after(Phase2b.class, Phase1a.class);
            spec.invariant("votes are in range", g -> g.forAll(p ->
                    inAllSlots(p.aVoted, s -> s < Integer.MAX_VALUE && 0 <= p.bal(s) && p.bal(s) <= p.aBal)));
            spec.invariant("the next slot is free", g -> g.forAll(p ->
                    inAllSlots(p.decrees, s -> s < p.nextSlot && p.pBal >= 0)));
            spec.invariant("a ballot has one leader", g -> g.forAll(p -> g.forAll(q ->
                    p.pBal < 0 || p.pBal != q.pBal || p.id().equals(q.id()))));
            spec.invariant("a vote is its leader's decree", g -> g.forAll(p -> g.forAll(q ->
                    inAllSlots(p.aVoted, s -> p.bal(s) != q.pBal || q.proposes(s, p.val(s))))));
            spec.invariant("a ballot has one value", g -> g.forAll(p -> g.forAll(q ->
                    inAllSlots(p.aVoted, s -> p.bal(s) != q.bal(s) || q.votes(s, p.val(s))))));
        }

        /** 2. A later ballot departs from a vote only if that cannot win. Decrees last, so they count like votes. */
        private static void rivals(Spec<MultiPaxos> spec) {
            spec.invariant("a leader was promised", g -> g.forAll(p -> p.pBal < 0 || promised(g, p.pBal)));
            spec.invariant("a vote was promised", g -> g.forAll(p -> inAllSlots(p.aVoted, s -> promised(g, p.bal(s)))));
            // The prover is slow to get this out of the nested loops of Phase1b, so it does that only once.
            spec.lemma("a new leader takes the latest vote", (g, after) -> g.forAll(p -> !isElected(g, p)
                            || g.forAll(q -> !promises(g, q, p) || inAllSlots(q.aVoted, s -> g.exists(r ->
                                    r.aVoted.containsKey(s)
                                            && after.at(p).proposes(s, r.val(s))
                                            && g.forAll(other -> !promises(g, other, p) || other.bal(s) <= r.bal(s)))))))
                    .in(Phase1b.class);
            spec.invariant("a vote below a rival vote is dead", g -> g.forAll(p -> g.forAll(q ->
                    inAllSlots(p.aVoted, s -> q.bal(s) <= p.bal(s) || q.votes(s, p.val(s)) || dead(g, s, p.bal(s))))));
            spec.invariant("a vote below a rival leader is dead", g -> g.forAll(p -> g.forAll(q ->
                    inAllSlots(p.aVoted, s -> q.pBal <= p.bal(s) || q.proposes(s, p.val(s)) || dead(g, s, p.bal(s))))));

            spec.proof("a new leader takes the latest vote").using("votes are in range", "votes are commands");
        }

        /** 3. Once a value is chosen, all that contradicts it is too old to be proposed again. */
        private static void choices(Spec<MultiPaxos> spec) {
            spec.invariant("a majority voted in a chosen slot", g -> g.forAll(p ->
                    inAllSlots(p.chosen, s -> overtaken(g, s, -1))));
            spec.invariant("a vote against a choice is overtaken", g -> g.forAll(p -> g.forAll(q ->
                    inAllSlots(p.chosen, s -> q.votes(s, p.chosen.get(s)) || overtaken(g, s, q.bal(s))))));
            spec.lemma("a new leader proposes the choices", (g, after) -> g.forAll(p -> !isElected(g, p)
                            || g.forAll(q -> inAllSlots(q.chosen, s -> after.at(p).proposes(s, q.chosen.get(s))))))
                    .in(Phase1b.class);
            spec.invariant("a leader against a choice is overtaken", g -> g.forAll(p -> g.forAll(q ->
                    inAllSlots(p.chosen, s -> q.proposes(s, p.chosen.get(s)) || overtaken(g, s, q.pBal)))));
            spec.invariant("choices agree", MultiPaxos::choicesAgree);

            spec.proof("a vote against a choice is overtaken")
                    .using("votes are in range", "a ballot has one value", "a vote below a rival vote is dead",
                            "a leader against a choice is overtaken");
            spec.proof("a leader against a choice is overtaken")
                    .using("votes are in range", "the next slot is free", "a vote is its leader's decree",
                            "a vote below a rival leader is dead", "a new leader proposes the choices");
            spec.proof("a new leader proposes the choices")
                    .using("votes are in range", "a majority voted in a chosen slot",
                            "a vote against a choice is overtaken", "a new leader takes the latest vote");
        }

        /** 4. Values are only copied. */
        private static void origins(Spec<MultiPaxos> spec) {
            spec.invariant("decrees are commands", g -> g.forAll(p ->
                    inAllSlots(p.decrees, s -> isCommand(g, p.decrees.get(s)))));
            spec.invariant("votes are commands", g -> g.forAll(p -> inAllSlots(p.aVoted, s -> isCommand(g, p.val(s)))));
            spec.invariant("choices are commands", MultiPaxos::choicesAreCommands);

            spec.proof("decrees are commands").using("votes are commands");
        }
    }
}
