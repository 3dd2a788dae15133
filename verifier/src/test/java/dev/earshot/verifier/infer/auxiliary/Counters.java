package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;
import java.util.Optional;

/** Algorithms that count, and state no bounds. Each is followed by a twin in which an integer can overflow. */
final class Counters {
    private Counters() {}

    /** An algorithm with one round. */
    abstract static class OneRound extends RoundProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        int message() {
            return 0;
        }

        abstract void receive(Mailbox<Integer> in);

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(message());
            }

            @Override
            public void update(Mailbox<Integer> in) {
                receive(in);
            }
        }
    }

    /** Lamport's logical clocks. */
    static class Lamport extends OneRound {
        int clock;

        @Override
        int message() {
            return clock;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            clock = (in.isEmpty() ? clock : Math.max(clock, in.max())) + 1;
        }
    }

    static final class LamportFromInput extends Lamport {
        @Override
        protected void init(Integer input) {
            clock = input;
        }
    }

    /** Lamport clocks that start from inputs near 0. */
    static final class LamportFromSmallInput extends Lamport {
        @Override
        protected void init(Integer input) {
            clock = input;
        }

        static final class Claims implements Specification<LamportFromSmallInput> {
            @Override
            public void specify(Spec<LamportFromSmallInput> spec) {
                spec.given("small", g -> g.forAll(p -> 0 <= p.clock && p.clock < 1000));
            }
        }
    }

    /** Elects a leader in terms, which travel in records and through a second field. */
    static class Terms extends RoundProcess<Integer, Integer> {
        record Request(Pid from, int term) {}

        int term;
        int highest;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Ask(), new TimeOut());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        int next() {
            return Math.max(term, highest) + 1;
        }

        final class Ask extends Round<Request> {
            @Override
            public void send(Outbox<Request> out) {
                out.broadcast(new Request(id(), term));
            }

            @Override
            public void update(Mailbox<Request> in) {
                if (!in.isEmpty()) {
                    highest = in.maxBy(Request::term).term();
                }
            }
        }

        final class TimeOut extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (!in.isMajority()) {
                    term = next();
                }
            }
        }
    }

    static final class TermsAdded extends Terms {
        @Override
        int next() {
            return term + highest + 1;
        }
    }

    /** Ballots that are unique among at most 16 processes. */
    static class Ballots extends OneRound {
        long ballot;
        long promised;

        @Override
        void receive(Mailbox<Integer> in) {
            if (in.isMajority()) {
                ballot = 16L * phase() + position();
            } else {
                promised = Math.max(promised, ballot + 16);
            }
        }
    }

    static final class IntBallots extends OneRound {
        int ballot;

        @Override
        void receive(Mailbox<Integer> in) {
            ballot = 16 * phase() + position();
        }
    }

    /** Ballots that are unique in every group. */
    static final class Strides extends OneRound {
        long ballot;

        @Override
        protected void init(Integer input) {
            ballot = position();
        }

        @Override
        void receive(Mailbox<Integer> in) {
            if (!in.isMajority()) {
                ballot += n();
            }
        }
    }

    static final class IntStrides extends OneRound {
        int ballot;

        @Override
        void receive(Mailbox<Integer> in) {
            if (!in.isMajority()) {
                ballot += n();
            }
        }
    }

    /** A failure detector that counts the rounds in which it has not heard of each process. */
    static class Misses extends OneRound {
        PidMap<Integer> missed = PidMap.of(1, q -> 0);

        @Override
        protected void init(Integer input) {
            missed = PidMap.of(n(), q -> 0);
        }

        int penalty() {
            return 1;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            PidMap<Integer> before = missed;
            missed = PidMap.of(n(), q -> in.has(q) ? 0 : before.get(q) + penalty());
        }
    }

    static final class MissesWeighted extends Misses {
        @Override
        int penalty() {
            return 3;
        }
    }

    /** Counts missed messages, with a record for each process. */
    static class Peers extends OneRound {
        enum Status {
            UP,
            DOWN
        }

        record Peer(Status status, int silent) {}

        PidMap<Peer> peers;

        @Override
        protected void init(Integer input) {
            peers = PidMap.of(n(), q -> new Peer(Status.UP, 0));
        }

        Peer unheard(Peer peer) {
            return new Peer(
                    peer.status().ordinal() == 0 && peer.silent() < 3 ? Status.UP : Status.DOWN, peer.silent() + 1);
        }

        @Override
        void receive(Mailbox<Integer> in) {
            PidMap<Peer> before = peers;
            peers = PidMap.of(n(), q -> in.has(q) ? new Peer(Status.UP, 0) : unheard(before.get(q)));
        }
    }

    static final class PeersDoubling extends Peers {
        @Override
        Peer unheard(Peer peer) {
            return new Peer(Status.DOWN, 2 * peer.silent() + 1);
        }
    }

    /** A lease, if there is one, with its age. */
    static class Leases extends OneRound {
        record Lease(int since, int renewals) {}

        Optional<Lease> lease = Optional.empty();
        int age;

        int start() {
            return phase();
        }

        @Override
        void receive(Mailbox<Integer> in) {
            if (!in.isMajority()) {
                lease = Optional.empty();
            } else if (lease.isEmpty()) {
                lease = Optional.of(new Lease(start(), 0));
            } else {
                age = phase() - lease.get().since();
                lease = Optional.of(new Lease(lease.get().since(), lease.get().renewals() + 1));
            }
        }
    }

    static final class LeasesFromLongAgo extends Leases {
        @Override
        int start() {
            return -2_000_000_000;
        }
    }

    /** Counts down from a parameter, and begins the next view at 0. */
    static class Views extends OneRound {
        @Parameter("rounds in a view")
        final int patience;

        int timer;
        int view;
        int deadline;

        Views(int patience) {
            this.patience = patience;
        }

        @Override
        protected void init(Integer input) {
            timer = patience;
        }

        int scale() {
            return 100;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            if (timer == 0) {
                timer = patience;
                view++;
            } else {
                timer--;
            }
            deadline = scale() * timer;
        }

        static final class Claims implements Specification<Views> {
            @Override
            public void specify(Spec<Views> spec) {
                spec.constrain("patience >= 1", p -> p.patience >= 1);
            }
        }
    }

    static final class ViewsInMicroseconds extends OneRound {
        @Parameter("rounds in a view")
        final int patience;

        int timer;
        int deadline;

        ViewsInMicroseconds(int patience) {
            this.patience = patience;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            deadline = 1000 * timer;
            timer = timer <= 0 ? patience : timer - 1;
        }
    }

    /** Exponential back-off. */
    static class BackOff extends OneRound {
        int wait = 1;

        int limited(int longer) {
            return Math.min(longer, 64);
        }

        @Override
        void receive(Mailbox<Integer> in) {
            wait = in.isMajority() ? 1 : limited(2 * wait);
        }
    }

    static final class BackOffForEver extends BackOff {
        @Override
        int limited(int longer) {
            return longer;
        }
    }

    /** Keeps the size of the last mailbox, and the sum of all. */
    static final class Traffic extends OneRound {
        int last;
        boolean isQuorum;
        long total;

        @Override
        void receive(Mailbox<Integer> in) {
            isQuorum = 3 * last > 2 * n();
            last = in.size();
            total += in.size();
        }
    }

    static final class IntTraffic extends OneRound {
        int total;

        @Override
        void receive(Mailbox<Integer> in) {
            total += in.size();
        }
    }

    /** Takes turns among seven slots. */
    static class Turns extends OneRound {
        int slot;
        int offset;

        int next() {
            return (slot + 1) % 7;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            slot = next();
            offset = 1000 * slot;
        }
    }

    static final class TurnsUnwrapped extends Turns {
        @Override
        int next() {
            return slot + 1;
        }
    }

    /** Follows the view that f + 1 processes have reached, of which one does not lie. */
    static class Pacemaker extends OneRound {
        int view;

        @Override
        int message() {
            return view;
        }

        Mailbox<Integer> credible(Mailbox<Integer> in) {
            return in.where(m -> m <= phase());
        }

        @Override
        void receive(Mailbox<Integer> in) {
            view = (credible(in).isEmpty() ? view : Math.max(view, credible(in).max())) + 1;
        }

        static final class Claims implements Specification<Pacemaker> {
            @Override
            public void specify(Spec<Pacemaker> spec) {
                spec.assume(ValueFaults.atMostAltered(p -> 1));
            }
        }
    }

    static final class Gullible extends OneRound {
        int view;

        @Override
        int message() {
            return view;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            view = (in.isEmpty() ? view : Math.max(view, in.max())) + 1;
        }

        static final class Claims implements Specification<Gullible> {
            @Override
            public void specify(Spec<Gullible> spec) {
                spec.assume(ValueFaults.atMostAltered(p -> 1));
            }
        }
    }

    /** Takes the second largest view, which is not the one that may be altered. */
    static final class SecondLargest extends OneRound {
        int view;

        @Override
        int message() {
            return view;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            view = (in.size() < 2 ? view : Math.max(view, in.smallest(in.size() - 1))) + 1;
        }

        static final class Claims implements Specification<SecondLargest> {
            @Override
            public void specify(Spec<SecondLargest> spec) {
                spec.assume(ValueFaults.atMostAltered(p -> 1));
            }
        }
    }

    /** Uses all of int in the rounds that engines run. */
    static class EvenAndOdd extends OneRound {
        int even;
        int odd;

        @Override
        void receive(Mailbox<Integer> in) {
            even += 2;
            odd = 2 * round() + slack();
        }

        int slack() {
            return 3;
        }
    }

    static final class EvenAndOddBeyond extends EvenAndOdd {
        @Override
        int slack() {
            return 4;
        }
    }

    /** Approximate agreement on inputs that are near 0. */
    static final class Midpoint extends OneRound {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        int message() {
            return x;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                x = in.min() + (in.max() - in.min()) / 2;
            }
        }

        static final class Claims implements Specification<Midpoint> {
            @Override
            public void specify(Spec<Midpoint> spec) {
                spec.given("near 0", g -> g.forAll(p -> Math.abs((long) p.x) <= 100));
            }
        }
    }

    static final class Overshooting extends OneRound {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        int message() {
            return x;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                x = in.max() + (in.max() - in.min()) / 2;
            }
        }

        static final class Claims implements Specification<Overshooting> {
            @Override
            public void specify(Spec<Overshooting> spec) {
                spec.given("0 or 2", g -> g.forAll(p -> p.x == 0 || p.x == 2));
            }
        }
    }

    /** Spends credits, without a floor. */
    static class Credits extends OneRound {
        int credits = 10;

        int price() {
            return 1;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            if (in.isEmpty()) {
                credits -= price();
            }
        }
    }

    static final class DearCredits extends Credits {
        @Override
        int price() {
            return 5;
        }
    }
}
