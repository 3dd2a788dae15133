package dev.earshot.protocols.corpus;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import java.util.List;
import java.util.Optional;

/** Each process holds a ticket, at first its position, and turns it over whenever all do. */
final class Tickets extends RoundProcess<Integer, Integer> {
    int ticket;
    boolean odd;

    @Override
    protected void init(Integer input) {
        ticket = position();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Turn());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Turn extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(ticket);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            ticket = n() - 1 - ticket;
            odd = in.isEmpty();
        }
    }

    static void claims(Spec<Tickets> spec) {
        spec.invariant("tickets are positions", g -> g.forAll(p -> 0 <= p.ticket && p.ticket < g.n()));
        spec.invariant("n tickets", g -> g.distinct(p -> p.ticket) == g.n());
        spec.property(
                "no two share a ticket",
                g -> g.forAll(p -> g.forAll(q -> p.ticket != q.ticket || p.id().equals(q.id()))));
        spec.property("n names", g -> g.distinct(p -> p.id()) == g.n());
        spec.property("n positions", g -> g.distinct(p -> p.position()) >= g.n());
    }

    /** False: two processes may be equally odd. */
    static void oddities(Spec<Tickets> spec) {
        claims(spec);
        spec.property("n oddities", g -> g.distinct(p -> p.odd) == g.n());
    }
}
