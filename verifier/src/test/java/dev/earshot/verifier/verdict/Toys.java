package dev.earshot.verifier.verdict;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.Optional;

/** Algorithms of one round, about which the tests state premises. */
final class Toys {
    private Toys() {}

    /** Tells its flag, and raises it when more than f tell a raised one. */
    static class Echo extends RoundProcess<Boolean, Boolean> {
        @Parameter("how many may lie")
        final int f;

        boolean raised;

        Echo(int f) {
            this.f = f;
        }

        boolean told() {
            return raised;
        }

        @Override
        protected void init(Boolean input) {
            raised = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Tell extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(told());
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                raised |= in.countOf(true) > f;
            }
        }
    }

    static final class SendsAmongThree extends Echo {
        SendsAmongThree(int f) {
            super(f);
        }

        @Override
        boolean told() {
            if (n() < 3) {
                throw new IllegalStateException("too few");
            }
            return raised;
        }
    }

    static final class PutsOutAmongThree extends Echo {
        PutsOutAmongThree(int f) {
            super(f);
        }

        @Override
        protected Optional<Boolean> output() {
            if (n() < 3) {
                throw new IllegalStateException("too few");
            }
            return Optional.empty();
        }
    }

    /** The last process never tells its flag. */
    static final class LastIsQuiet extends Echo {
        LastIsQuiet(int f) {
            super(f);
        }

        @Override
        boolean told() {
            return raised && position() < n() - 1;
        }
    }

    /** Keeps the least value that it hears. */
    static final class Least<V extends Comparable<V>> extends RoundProcess<V, V> {
        V x;

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Share());
        }

        @Override
        protected Optional<V> output() {
            return Optional.empty();
        }

        final class Share extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<V> in) {
                if (!in.isEmpty() && in.min().compareTo(x) < 0) {
                    x = in.min();
                }
            }
        }
    }
}
