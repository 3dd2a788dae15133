package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Paxos in three rounds, with quorums as they are written in everyday Java. */
final class QuorumSynods {
    private QuorumSynods() {}

    record Estimate(int value, int ts) {}

    abstract static class Synod extends CoordinatedProcess<Integer, Integer> {
        int x;
        int ts = -1;
        int vote;
        boolean proposes;

        abstract boolean collects(PidSet heard);

        boolean confirms(PidSet heard) {
            return collects(heard);
        }

        /** In a wall whose top row has two processes, and each other row three. */
        static int inRow(PidSet heard, int row) {
            return (int) heard.stream().filter(q -> (q.index() + 1) / 3 == row).count();
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Collect(), new Propose(), new Confirm());
        }

        final class Collect extends ToCoordinator<Estimate> {
            @Override
            public void send(Outbox<Estimate> out) {
                out.send(coord(), new Estimate(x, ts));
            }

            @Override
            public void update(Mailbox<Estimate> in) {
                proposes = collects(in.senders());
                if (proposes) {
                    vote = in.maxBy(Estimate::ts).value();
                }
            }
        }

        final class Propose extends FromCoordinator<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (proposes) {
                    out.broadcast(vote);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.has(coord())) {
                    x = in.from(coord());
                    ts = phase();
                }
            }
        }

        final class Confirm extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (ts == phase()) {
                    out.broadcast(x);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (confirms(in.senders())) {
                    decide(in.any());
                }
            }
        }
    }

    /** Collects from a row, whose places it lists, and is confirmed by a column, whose members it counts. */
    static final class Grid extends Synod {
        @Override
        boolean collects(PidSet heard) {
            for (int row = 0; row < n() / 3; row++) {
                if (heard.contains(Pid.of(3 * row))
                        && heard.contains(Pid.of(3 * row + 1))
                        && heard.contains(Pid.of(3 * row + 2))) {
                    return true;
                }
            }
            return false;
        }

        @Override
        boolean confirms(PidSet heard) {
            return fills(heard, 0) || fills(heard, 1) || fills(heard, 2);
        }

        boolean fills(PidSet heard, int column) {
            return heard.stream().filter(q -> q.index() % 3 == column).count() == n() / 3;
        }

        static final class Claims implements Specification<Grid> {
            @Override
            public void specify(Spec<Grid> spec) {
                Consensus.claim(spec, p -> p.x);
                spec.constrain("shape", p -> p.n() % 3 == 0);
            }
        }
    }

    /** A whole row, and a process of each row below it. */
    static final class Wall extends Synod {
        @Override
        boolean collects(PidSet heard) {
            for (int row = (n() + 1) / 3 - 1; row >= 0; row--) {
                int present = inRow(heard, row);
                if (present == (row == 0 ? 2 : 3)) {
                    return true;
                }
                if (present == 0) {
                    return false;
                }
            }
            return false;
        }

        static final class Claims implements Specification<Wall> {
            @Override
            public void specify(Spec<Wall> spec) {
                Consensus.claim(spec, p -> p.x);
                spec.constrain("shape", p -> p.n() % 3 == 2);
            }
        }
    }

    /** The same, with its two tests in the other order. */
    static final class TurnedWall extends Synod {
        @Override
        boolean collects(PidSet heard) {
            for (int row = (n() + 1) / 3 - 1; row >= 0; row--) {
                int present = inRow(heard, row);
                if (present == 0) {
                    return false;
                }
                if (present == (row == 0 ? 2 : 3)) {
                    return true;
                }
            }
            return false;
        }

        static final class Claims implements Specification<TurnedWall> {
            @Override
            public void specify(Spec<TurnedWall> spec) {
                Consensus.claim(spec, p -> p.x);
                spec.constrain("shape", p -> p.n() % 3 == 2);
            }
        }
    }

    /** Takes one process of a lower row for the whole of it. */
    static final class LooseWall extends Synod {
        @Override
        boolean collects(PidSet heard) {
            for (int row = (n() + 1) / 3 - 1; row >= 0; row--) {
                int present = inRow(heard, row);
                if (present == (row == 0 ? 2 : 1)) {
                    return true;
                }
                if (present == 0) {
                    return false;
                }
            }
            return false;
        }

        static final class Claims implements Specification<LooseWall> {
            @Override
            public void specify(Spec<LooseWall> spec) {
                Consensus.claim(spec, p -> p.x);
                spec.constrain("shape", p -> p.n() % 3 == 2);
            }
        }
    }

    /** A majority in two of three sites, which have names. */
    static final class Sites extends Synod {
        enum Site {
            EAST,
            WEST,
            NORTH
        }

        static Site siteOf(Pid q) {
            return switch (q.index() % 3) {
                case 0 -> Site.EAST;
                case 1 -> Site.WEST;
                default -> Site.NORTH;
            };
        }

        static long members(PidSet set, Site site) {
            return set.stream().filter(q -> siteOf(q) == site).count();
        }

        @Override
        boolean collects(PidSet heard) {
            int carried = 0;
            for (Site site : Site.values()) {
                if (2 * members(heard, site) > members(PidSet.all(n()), site)) {
                    carried++;
                }
            }
            return carried >= 2;
        }

        static final class Claims implements Specification<Sites> {
            @Override
            public void specify(Spec<Sites> spec) {
                Consensus.claim(spec, p -> p.x);
                spec.constrain("shape", p -> p.n() >= 3);
            }
        }
    }
}
