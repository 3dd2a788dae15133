package dev.earshot.verifier.guidance;

import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import java.util.List;
import java.util.Optional;

/** Processes in a ring tally the votes for five options. Its claims are true, and show each kind of guidance. */
final class Poll extends RoundProcess<Poll.Option, Integer> {
    enum Option {
        A,
        B,
        C,
        D,
        E
    }

    Option vote = Option.A;
    int seat;
    boolean hasWinner = true;

    @Override
    protected void init(Option input) {
        vote = input;
        seat = position();
    }

    final class Tally extends Round<Option> {
        @Override
        public void send(Outbox<Option> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Option> in) {
            seat = position();
            int size = in.size();
            hasWinner = 5 * in.countOf(Option.A) >= size
                    || 5 * in.countOf(Option.B) >= size
                    || 5 * in.countOf(Option.C) >= size
                    || 5 * in.countOf(Option.D) >= size
                    || 5 * in.countOf(Option.E) >= size;
        }
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Tally());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    static void tallies(Spec<Poll> spec) {
        spec.invariant("an option has a fifth", g -> g.forAll(p -> p.hasWinner));
    }

    static int votes(Global<Poll> g, Poll p, Option one, Option other) {
        return g.count(q -> g.heard(p, q) && (q.vote == one || q.vote == other));
    }

    static int votes(Global<Poll> g, Poll p, Option one) {
        return g.count(q -> g.heard(p, q) && q.vote == one);
    }

    static boolean isSplit(Global<Poll> g, Option one, Option other) {
        return g.forAll(p -> votes(g, p, one, other) <= votes(g, p, one) + votes(g, p, other));
    }

    static boolean isCovered(Global<Poll> g, Poll p) {
        return g.heardCount(p)
                <= votes(g, p, Option.A, Option.B) + votes(g, p, Option.C, Option.D) + votes(g, p, Option.E);
    }

    static void lemmas(Spec<Poll> spec) {
        // region lemma
        spec.lemma("A or B", (before, after) -> isSplit(before, Option.A, Option.B))
                .in(Tally.class);
        spec.lemma("C or D", (before, after) -> isSplit(before, Option.C, Option.D))
                .in(Tally.class);
        spec.lemma("three groups", (before, after) -> before.forAll(p -> isCovered(before, p)))
                .in(Tally.class);
        // endregion
    }

    static void premises(Spec<Poll> spec) {
        // region using
        spec.proof("an option has a fifth").using("A or B", "C or D", "three groups");
        spec.proof("C or D").using();
        // endregion
    }

    static void seats(Spec<Poll> spec) {
        // region seats
        spec.invariant("seats are positions", g -> g.forAll(p -> p.seat == p.position()));
        spec.property("seat 0 is taken", g -> g.exists(q -> q.seat == 0));
        spec.property("no gaps", g -> g.forAll(p -> p.seat == 0 || g.exists(q -> q.seat == p.seat - 1)));
        // endregion
    }

    static void witnesses(Spec<Poll> spec) {
        // region witness
        spec.proof("seat 0 is taken").witness((g, q) -> q.id().equals(q.inTurn(0)));
        spec.proof("no gaps").witness((g, p, q) -> q.id().equals(p.left()));
        // endregion
    }

    static void silence(Spec<Poll> spec) {
        // region silence
        spec.assume("just one is silent", g -> g.count(q -> g.none(p -> g.heard(p, q))) == 1);
        // endregion
    }

    static void sets(Spec<Poll> spec) {
        // region heardOf
        spec.proof("just one is silent").heardOf((g, p, q) -> !q.id().equals(q.inTurn(0)));
        // endregion
    }
}
