package dev.earshot.cli.evidence;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A toy with what the catalogue lacks: a sealed message, a list, a set of integers, an enum, and helper methods. */
public final class Ledger extends RoundProcess<Integer, Integer> {
    sealed interface Note {}

    record Offer(int amount) implements Note {}

    record Pass() implements Note {}

    enum Mood {
        CALM,
        EAGER
    }

    int amount;
    Mood mood = Mood.EAGER;
    Note last = new Pass();
    List<Integer> entries = new ArrayList<>();
    Set<Integer> seen = new HashSet<>();

    @Override
    protected void init(Integer input) {
        amount = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Trade());
    }

    @Override
    public Optional<Integer> output() {
        return Optional.empty();
    }

    boolean isQuorum(int count) {
        return 2 * count > n();
    }

    boolean isQuorum(PidSet members) {
        return isQuorum(members.size());
    }

    final class Trade extends Round<Note> {
        @Override
        public void send(Outbox<Note> out) {
            out.broadcast(mood.compareTo(Mood.CALM) > 0 ? new Offer(amount) : new Pass());
        }

        @Override
        public void update(Mailbox<Note> in) {
            if (!isQuorum(in.senders()) || !in.has(inTurn(0))) {
                return;
            }
            last = in.from(inTurn(0));
            if (last instanceof Offer offer && entries.size() < 2) {
                entries.add(offer.amount());
                seen.add(offer.amount());
            }
            mood = isQuorum(in.count(note -> note instanceof Offer) - 1) ? Mood.CALM : Mood.EAGER;
        }
    }

    static final class Claims implements Specification<Ledger> {
        @Override
        public void specify(Spec<Ledger> spec) {
            spec.invariant(
                    "entries are seen", g -> g.forAll(p -> p.entries.stream().allMatch(it -> p.seen.contains(it))));
            spec.step(
                    "a quorum is heard (* or not *)",
                    (before, after) -> before.forAll(
                            p -> p.mood == after.at(p).mood || p.isQuorum(before.count(q -> before.heard(p, q)))));
            spec.reachable("two entries", g -> g.exists(p -> p.entries.size() == 2));
        }
    }
}
