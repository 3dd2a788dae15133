package dev.earshot.verifier.pipeline.composition;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.sequence.Sequence;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Small parts and their sequences. */
@SuppressWarnings("SameNameButDifferent") // each part has one round
final class Toys {
    private Toys() {}

    /** Puts out 0 or a constant, if it hears enough. */
    static final class Bit extends DecidingProcess<Integer, Integer> {
        final int high;
        final int needed;
        int x;

        Bit(int high, int needed) {
            this.high = high;
            this.needed = needed;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.size() >= needed) {
                    decide(x > 0 ? high : 0);
                }
            }
        }
    }

    /** Valid only for the inputs 0 and 1. */
    static final class Binary extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.isComplete()) {
                    decide(in.exists(v -> v == 0) ? 0 : 1);
                }
            }
        }

        static final class Claims implements Specification<Binary> {
            @Override
            public void specify(Spec<Binary> spec) {
                spec.given("bits", g -> g.forAll(p -> p.x == 0 || p.x == 1));
                spec.invariant("inputs stay", (init, now) -> now.forAll(p -> p.x == init.at(p).x));
                spec.invariant("validity", Consensus.validity(p -> p.x));
                spec.termination("ends").when(PerRound.complete()).then("decided", Consensus.allDecided());
            }
        }
    }

    /** Decides its input. */
    static final class Echo<V> extends DecidingProcess<V, V> {
        V x;

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(x);
            }
        }

        static final class Claims<V> implements Specification<Echo<V>> {
            @Override
            public void specify(Spec<Echo<V>> spec) {
                spec.invariant(
                        "own input",
                        (init, now) -> now.forAll(p -> p.x.equals(init.at(p).x) && (!p.decided() || p.decided(p.x))));
            }
        }
    }

    /** Its outputs agree in every state, but the first ones of two processes may differ. */
    static final class Fickle extends DecidingProcess<Integer, Integer> {

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (round() > 0 || !in.isEmpty()) {
                    decide(round());
                }
            }
        }

        static final class Claims implements Specification<Fickle> {
            @Override
            public void specify(Spec<Fickle> spec) {
                spec.invariant(
                        "last round",
                        g -> g.forAll(p -> !p.decided() || (g.round() > 0 && p.decision() == g.round() - 1)));
            }
        }
    }

    /** Decides the number of its first round. */
    static final class Prompt extends DecidingProcess<Integer, Integer> {

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!decided()) {
                    decide(round());
                }
            }
        }

        static final class Claims implements Specification<Prompt> {
            @Override
            public void specify(Spec<Prompt> spec) {
                spec.invariant("first round", g -> g.forAll(p -> p.decided() ? p.decision() == 0 : g.round() == 0));
            }
        }
    }

    /** Agrees if all hear of all. */
    static final class Least extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(in.isEmpty() ? x : in.min());
            }
        }

        static final class Claims implements Specification<Least> {
            @Override
            public void specify(Spec<Least> spec) {
                spec.assume("complete", g -> g.forAll(p -> g.forAll(q -> g.heard(p, q))));
                spec.invariant("agreement", Consensus.agreement());
            }
        }
    }

    /** Claims that nobody has crashed when it starts. */
    static final class Fresh extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(x);
            }
        }

        static final class Claims implements Specification<Fresh> {
            @Override
            public void specify(Spec<Fresh> spec) {
                spec.invariant("all start alive", g -> g.round() > 0 || g.forAll(p -> g.alive(p)));
            }
        }
    }

    /** Claims to know who is alive after its first round. */
    static final class Census extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(in.size());
            }
        }

        static final class Claims implements Specification<Census> {
            @Override
            public void specify(Spec<Census> spec) {
                spec.invariant("all start alive", g -> g.round() > 0 || g.forAll(p -> g.alive(p)));
                spec.invariant(
                        "all are alive if all were heard",
                        g -> g.round() != 1 || g.exists(p -> !p.decided(p.n())) || g.forAll(p -> g.alive(p)));
            }
        }
    }

    /** Has a false claim. */
    static final class Boaster extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(x);
            }
        }

        static final class Claims implements Specification<Boaster> {
            @Override
            public void specify(Spec<Boaster> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    /** Decides its parameter. */
    static final class Constant extends DecidingProcess<Integer, Integer> {
        @Parameter("what it decides")
        final int f;

        int unused;

        Constant(int f) {
            this.f = f;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(f);
            }
        }

        static final class Claims implements Specification<Constant> {
            @Override
            public void specify(Spec<Constant> spec) {
                spec.constrain("f > 0", p -> p.f > 0);
                spec.invariant("decides f", g -> g.forAll(p -> !p.decided() || p.decided(p.f)));
            }
        }
    }

    /** Decides a coin of its init. */
    static final class Tosser extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = coin() ? 1 : 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(x);
            }
        }
    }

    record Box(Integer content) {}

    /** Equal to nothing. */
    record Odd(int content) {
        @Override
        public boolean equals(Object other) {
            return false;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    /** Puts out a record with null. */
    static final class Hollow extends DecidingProcess<Integer, Box> {

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(new Box(null));
            }
        }
    }

    /** Puts out the set of what it has heard. */
    static final class Gather extends DecidingProcess<Integer, Set<Integer>> {
        final Set<Integer> seen = new HashSet<>();
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                seen.add(x);
                for (int v : in) {
                    seen.add(v);
                }
                decide(new HashSet<>(seen));
            }
        }

        static final class Claims implements Specification<Gather> {
            @Override
            public void specify(Spec<Gather> spec) {
                spec.invariant(
                        "has its own",
                        g -> g.forAll(p -> !p.decided() || p.decision().contains(p.x)));
            }
        }
    }

    /** Adds 7 to its input. */
    static final class Grow extends DecidingProcess<Set<Integer>, Integer> {
        final Set<Integer> all = new HashSet<>();

        @Override
        protected void init(Set<Integer> input) {
            all.addAll(input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                all.add(7);
                decide(7);
            }
        }

        static final class Claims implements Specification<Grow> {
            @Override
            public void specify(Spec<Grow> spec) {
                spec.invariant("keeps", g -> g.forAll(p -> !p.decided() || p.all.contains(7)));
            }
        }
    }

    static final class Bits extends Sequence<Integer, Integer, Bit, Binary> {
        Bits(int high, int needed) {
            super(new Bit(high, needed), 1, new Binary());
        }

        static final class Claims implements Specification<Bits> {
            @Override
            public void specify(Spec<Bits> spec) {
                spec.property(
                        "handed over",
                        g -> g.forAll(p -> p.output().isEmpty()
                                || g.exists(q -> q.first().decided(p.output().get()))));
                Sequence.termination(spec, "all decide", Consensus.allDecided());
            }
        }
    }

    static final class Latched extends Sequence<Integer, Integer, Fickle, Echo<Integer>> {
        Latched() {
            super(new Fickle(), 2, new Echo<>());
        }

        static final class Claims implements Specification<Latched> {
            @Override
            public void specify(Spec<Latched> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    static final class Clocked extends Sequence<Integer, Integer, Fickle, Prompt> {
        Clocked() {
            super(new Fickle(), 2, new Prompt());
        }

        static final class Claims implements Specification<Clocked> {
            @Override
            public void specify(Spec<Clocked> spec) {
                spec.property(
                        "counts from 0",
                        g -> g.forAll(p -> p.output().isEmpty() || p.output().get() == 0));
            }
        }
    }

    static final class Agreed extends Sequence<Integer, Integer, Least, Echo<Integer>> {
        Agreed() {
            super(new Least(), 1, new Echo<>());
        }

        static final class Claims implements Specification<Agreed> {
            @Override
            public void specify(Spec<Agreed> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    static final class Nested extends Sequence<Integer, Integer, Agreed, Twice<Integer>> {
        Nested() {
            super(new Agreed(), 1, new Twice<>());
        }

        static final class Claims implements Specification<Nested> {
            @Override
            public void specify(Spec<Nested> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    static final class Twice<V> extends Sequence<V, V, Echo<V>, Echo<V>> {
        Twice() {
            super(new Echo<>(), 1, new Echo<>());
        }
    }

    static final class LateStart extends Sequence<Integer, Integer, Echo<Integer>, Fresh> {
        LateStart() {
            super(new Echo<>(), 1, new Fresh());
        }
    }

    static final class CleanStart extends Sequence<Integer, Integer, Least, Fresh> {
        CleanStart() {
            super(new Least(), 1, new Fresh());
        }
    }

    static final class StaleCensus extends Sequence<Integer, Integer, Census, Echo<Integer>> {
        StaleCensus() {
            super(new Census(), 1, new Echo<>());
        }
    }

    static final class Boasting extends Sequence<Integer, Integer, Echo<Integer>, Boaster> {
        Boasting() {
            super(new Echo<>(), 1, new Boaster());
        }

        static final class Claims implements Specification<Boasting> {
            @Override
            public void specify(Spec<Boasting> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    static final class Nulls extends Sequence<Integer, Box, Hollow, Echo<Box>> {
        Nulls() {
            super(new Hollow(), 1, new Echo<>());
        }
    }

    /** Drops its input, so that no output of the sequence holds it. */
    static final class Dropping<V> extends DecidingProcess<V, Integer> {
        @Override
        protected void init(V input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(0);
            }
        }
    }

    static final class Odds extends Sequence<Odd, Integer, Echo<Odd>, Dropping<Odd>> {
        Odds() {
            super(new Echo<>(), 1, new Dropping<>());
        }
    }

    static final class Sets extends Sequence<Integer, Integer, Gather, Grow> {
        Sets() {
            super(new Gather(), 1, new Grow());
        }
    }

    static final class Tossing extends Sequence<Integer, Integer, Echo<Integer>, Tosser> {
        Tossing() {
            super(new Echo<>(), 1, new Tosser());
        }
    }

    static final class Mistyped extends Sequence<Integer, Integer, Hollow, Least> {
        Mistyped() {
            super(new Hollow(), 1, new Least());
        }
    }

    static final class Passed extends Sequence<Integer, Integer, Constant, Echo<Integer>> {
        @Parameter("a number")
        final int f;

        Passed(int f) {
            super(new Constant(f - 1), 1, new Echo<>());
            this.f = f;
        }

        static final class Claims implements Specification<Passed> {
            @Override
            public void specify(Spec<Passed> spec) {
                spec.property(
                        "decides f - 1",
                        g -> g.forAll(p -> p.output().isEmpty() || p.output().get() == p.f - 1));
            }
        }
    }

    static final class Overflowing extends Sequence<Integer, Integer, Constant, Echo<Integer>> {
        @Parameter("a number")
        final int f;

        Overflowing(int f) {
            super(new Constant(f * 65536), 1, new Echo<>());
            this.f = f;
        }
    }

    static final class Tampered extends Sequence<Integer, Integer, Constant, Echo<Integer>> {
        Tampered() {
            super(changed(new Constant(1)), 1, new Echo<>());
        }

        private static Constant changed(Constant part) {
            part.unused = 1;
            return part;
        }
    }

    static final class Smuggled extends Sequence<Integer, Integer, Bit, Binary> {
        @Parameter("a number")
        final int f;

        Smuggled(int f) {
            super(new Bit(f, 0), 1, new Binary());
            this.f = f;
        }
    }

    static final class Chosen extends Sequence<Integer, Integer, Chosen.Part, Binary> {
        @Parameter("a number")
        final int f;

        Chosen(int f) {
            super(new Part(f, true), 1, new Binary());
            this.f = f;
        }

        static final class Part extends DecidingProcess<Integer, Integer> {
            final int limit;

            Part(int f, boolean isStrict) {
                this.limit = isStrict ? f : 0;
            }

            @Override
            protected void init(Integer input) {
                decide(0);
            }

            @Override
            protected List<Round<?>> rounds() {
                return List.of(new Idle());
            }

            final class Idle extends Round<Integer> {
                @Override
                public void send(Outbox<Integer> out) {}

                @Override
                public void update(Mailbox<Integer> in) {}
            }
        }
    }

    static final class Stretched extends Sequence<Integer, Integer, Least, Echo<Integer>> {
        @Parameter("a number")
        final int f;

        Stretched(int f) {
            super(new Least(), f, new Echo<>());
            this.f = f;
        }

        static final class Claims implements Specification<Stretched> {
            @Override
            public void specify(Spec<Stretched> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    /** Claims what holds only if all are alive when it starts. */
    static final class FreshOpener extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> openingRounds() {
            return List.of(new Step());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }

        static final class Claims implements Specification<FreshOpener> {
            @Override
            public void specify(Spec<FreshOpener> spec) {
                spec.step("all start alive", (g, after) -> g.round() > 0 || g.forAll(p -> g.alive(p)));
            }
        }
    }

    static final class LateOpening extends Sequence<Integer, Integer, Echo<Integer>, FreshOpener> {
        LateOpening() {
            super(new Echo<>(), 1, new FreshOpener());
        }
    }

    /** Counts its opening round, and each phase of two rounds. */
    static final class Opener extends DecidingProcess<Integer, Integer> {
        int opened;
        int phases;
        int last;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> openingRounds() {
            return List.of(new Open());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tick(), new Tock());
        }

        final class Open extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                opened++;
            }
        }

        final class Tick extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                last = round();
            }
        }

        final class Tock extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                phases = phase() + 1;
                decide(0);
            }
        }
    }
}
