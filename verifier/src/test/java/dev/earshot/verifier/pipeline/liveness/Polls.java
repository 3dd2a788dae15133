package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Toys in which a coordinator waits for a quorum, and then tells all to decide. They differ in one thing each. */
@NullMarked
public final class Polls {
    /** The name of the termination claim. */
    public static final String CLAIM = "all decide in a good phase";

    private Polls() {}

    /** A poll whose coordinator needs more than two thirds, and stops listening at a majority. */
    public static Protocol<?> hasty() {
        return of(Hasty::new);
    }

    /** A poll whose coordinator needs more than two thirds, and listens for long enough. */
    public static Protocol<?> patient() {
        return of(TwoThirds::new);
    }

    /** A poll that is hasty only in groups too large to search. */
    public static Protocol<?> hastyAmongMany() {
        return of(HastyAmongMany::new);
    }

    static <P extends Poll> Protocol<P> of(Supplier<P> maker) {
        return Protocol.of(maker, Polls::terminates);
    }

    static <P extends Poll> void terminates(Spec<P> spec) {
        spec.termination(CLAIM)
                .when("the coordinator hears a quorum", g -> g.forAll(p -> p.isQuorum(g.heardCount(g.at(p.coord())))))
                .then("the coordinator is ready", g -> g.forAll(p -> g.at(p.coord()).ready))
                .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                .then("all have decided", Consensus.allDecided());
    }

    abstract static class Poll extends CoordinatedProcess<Boolean, Boolean> {
        boolean ready;

        abstract boolean isQuorum(int size);

        boolean closesAsk(Mailbox<Boolean> in) {
            return isQuorum(in.size());
        }

        Pid elder(int rank) {
            return rotating(rank);
        }

        boolean closesTell(Mailbox<Boolean> in) {
            return in.has(coord());
        }

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Ask(), new Tell());
        }

        /** The real answer of a round, for the reference. */
        @SuppressWarnings("unchecked")
        boolean hasEnough(int round, Mailbox<?> in) {
            return ((Round<Object>) rounds().get(round)).enough((Mailbox<Object>) in);
        }

        final class Ask extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.send(coord(), true);
            }

            @Override
            public boolean enough(Mailbox<Boolean> in) {
                return id() != coord() || closesAsk(in);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                ready = id() == coord() && isQuorum(in.size());
            }
        }

        final class Tell extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (ready) {
                    out.broadcast(true);
                }
            }

            @Override
            public boolean enough(Mailbox<Boolean> in) {
                return closesTell(in);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (in.has(coord())) {
                    decide(true);
                }
            }
        }
    }

    static class Majority extends Poll {
        @Override
        boolean isQuorum(int size) {
            return 2 * size > n();
        }
    }

    static class TwoThirds extends Poll {
        @Override
        boolean isQuorum(int size) {
            return 3 * size > 2 * n();
        }
    }

    static final class Rounded extends Poll {
        @Override
        boolean isQuorum(int size) {
            return size >= n() / 3 + 1;
        }
    }

    static final class Alone extends Poll {
        @Override
        boolean isQuorum(int size) {
            return size > 0;
        }
    }

    static final class Unanimous extends Poll {
        @Override
        boolean isQuorum(int size) {
            return size == n();
        }
    }

    static final class AllButOne extends Poll {
        @Override
        boolean isQuorum(int size) {
            return size >= n() - 1;
        }
    }

    static final class Chosen extends Poll {
        @Parameter("the size of a quorum")
        final int q;

        Chosen(int q) {
            this.q = q;
        }

        @Override
        boolean isQuorum(int size) {
            return size >= q;
        }
    }

    static final class Fixed extends Majority {
        @Override
        public Pid coord() {
            return rotating(0);
        }
    }

    static final class Hasty extends TwoThirds {
        @Override
        boolean closesAsk(Mailbox<Boolean> in) {
            return in.isMajority();
        }
    }

    static final class HastyAmongMany extends TwoThirds {
        @Override
        boolean closesAsk(Mailbox<Boolean> in) {
            return n() > 20 ? in.isMajority() : isQuorum(in.size());
        }
    }

    static final class OneShort extends Majority {
        @Override
        boolean closesAsk(Mailbox<Boolean> in) {
            return 2 * in.size() >= n();
        }
    }

    static final class Deaf extends Majority {
        @Override
        boolean closesTell(Mailbox<Boolean> in) {
            return true;
        }
    }

    static final class Late extends Majority {
        @Override
        boolean closesAsk(Mailbox<Boolean> in) {
            return false;
        }
    }

    static final class Unreadable extends Majority {
        @Override
        boolean closesAsk(Mailbox<Boolean> in) {
            return in.size() > Math.sqrt(n());
        }
    }

    /** Keeps the {@code enough} of {@code ToCoordinator}, which closes at a majority. */
    static final class Inheriting extends TwoThirds {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Gather(), new Tell());
        }

        final class Gather extends ToCoordinator<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.send(coord(), true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                ready = id() == coord() && isQuorum(in.size());
            }
        }
    }
}
