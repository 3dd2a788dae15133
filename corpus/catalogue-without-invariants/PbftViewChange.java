package safety;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;
import java.util.Optional;

/**
 * PBFT with its change of view, without signatures, for one sequence number. Nobody can prove what it has prepared, so a new view takes
 * up a request only if a quorum reports nothing against it and more than f have pre-prepared it. What one process has committed is then
 * all that a later view can take up.
 *
 * <p>Safe under any heard-of sets while the same f &lt; n/3 processes lie, primaries among them. The claims take these to be the first
 * f; the rounds use no positions. Liars that change from round to round break it. Live in a view with an honest primary in which all
 * hear of all honest processes, whatever the liars say.
 *
 * <p>Source: M. Castro, B. Liskov, "Practical Byzantine fault tolerance and proactive recovery", TOCS 20(4), 2002, with the conditions
 * A1, A2 and B of the primary's decision procedure. These things differ. There are two requests, since the set Q has an entry for each.
 * There are no checkpoints or digests. Every phase is a view, counted from 1, and begins with a change of view. Under B any request
 * may be proposed, in place of the null request; so a primary that lies can have either decided. Q and P are reported in two rounds, and the view that A1 and A2 speak of need not be in a reported P. Each process applies the conditions
 * to the reports that it heard and acknowledges the result to all, where the source acknowledges each report to the primary.
 */
public final class PbftViewChange extends CoordinatedProcess<Boolean, Boolean> {
    /** The set P: the request that was last prepared, and in which view; 0 is before all views. */
    record Prepared(boolean request, int view) {
        boolean yieldsTo(Prepared other) {
            return view == 0 || view < other.view || equals(other);
        }
    }

    /** The set Q: for each request, the last view in which it was pre-prepared. */
    record PrePrepared(int ofFalse, int ofTrue) {
        int view(boolean request) {
            return request ? ofTrue : ofFalse;
        }

        PrePrepared with(boolean request, int view) {
            return new PrePrepared(request ? ofFalse : view, request ? view : ofTrue);
        }
    }

    /** The requests that a view may take up. */
    record Eligible(boolean isFalse, boolean isTrue) {
        boolean has(boolean request) {
            return request ? isTrue : isFalse;
        }
    }

    @Parameter("how many processes may lie, 0 <= 3f < n")
    final int f;

    boolean request;
    Prepared prepared = new Prepared(false, 0);
    PrePrepared prePrepared = new PrePrepared(0, 0);
    PrePrepared vouched = new PrePrepared(0, 0);
    Eligible eligible = new Eligible(false, false);
    Eligible believed = new Eligible(false, false);
    Optional<Boolean> proposal = Optional.empty();

    /** Tolerates f liars. */
    public PbftViewChange(int f) {
        this.f = f;
    }

    @Override
    protected void init(Boolean input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new ReportQ(), new ReportP(), new Acknowledge(), new NewView(), new Prepare(), new Commit());
    }

    private int view() {
        return phase() + 1;
    }

    private boolean isQuorum(int count) {
        return 2 * count > n() + f;
    }

    /** Condition A2: for each request, the latest view such that more than f have pre-prepared it then or later. */
    final class ReportQ extends Round<PrePrepared> {
        @Override
        public void send(Outbox<PrePrepared> out) {
            out.broadcast(prePrepared);
        }

        @Override
        public void update(Mailbox<PrePrepared> in) {
            vouched = in.size() <= f
                    ? new PrePrepared(0, 0)
                    : new PrePrepared(
                            in.smallest(in.size() - f, m -> m.ofFalse), in.smallest(in.size() - f, m -> m.ofTrue));
        }
    }

    /** Conditions A1 and B: a request is eligible if a quorum has prepared nothing else in that view, and nothing later. */
    final class ReportP extends Round<Prepared> {
        @Override
        public void send(Outbox<Prepared> out) {
            out.broadcast(prepared);
        }

        @Override
        public void update(Mailbox<Prepared> in) {
            eligible = new Eligible(isUnopposed(false, in), isUnopposed(true, in));
            vouched = new PrePrepared(0, 0);
        }

        private boolean isUnopposed(boolean d, Mailbox<Prepared> in) {
            return isQuorum(in.count(m -> m.yieldsTo(new Prepared(d, vouched.view(d)))));
        }
    }

    /** A process believes more than f. The primary picks what more than 2f allow, so that all can believe it. */
    final class Acknowledge extends Round<Eligible> {
        @Override
        public void send(Outbox<Eligible> out) {
            out.broadcast(eligible);
        }

        @Override
        public void update(Mailbox<Eligible> in) {
            believed = allowedByMoreThan(f, in);
            Eligible certain = allowedByMoreThan(2 * f, in);
            if (id() == coord() && (certain.isFalse || certain.isTrue)) {
                proposal = Optional.of(certain.has(request) ? request : !request);
            }
        }

        private Eligible allowedByMoreThan(int k, Mailbox<Eligible> in) {
            return new Eligible(in.count(m -> m.isFalse) > k, in.count(m -> m.isTrue) > k);
        }
    }

    /** The primary announces its pick. A process pre-prepares it only if it believes it eligible. */
    final class NewView extends FromCoordinator<Optional<Boolean>> {
        @Override
        public void send(Outbox<Optional<Boolean>> out) {
            if (id() == coord()) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Optional<Boolean>> in) {
            proposal = in.has(coord()) ? in.from(coord()).filter(d -> believed.has(d)) : Optional.empty();
            if (proposal.isPresent()) {
                prePrepared = prePrepared.with(proposal.get(), view());
            }
            eligible = new Eligible(false, false);
            believed = eligible;
        }
    }

    /** A process is prepared once a quorum echoes its proposal, and drops the proposal otherwise. */
    final class Prepare extends Round<Optional<Boolean>> {
        @Override
        public void send(Outbox<Optional<Boolean>> out) {
            out.broadcast(proposal);
        }

        @Override
        public void update(Mailbox<Optional<Boolean>> in) {
            if (proposal.isPresent() && isQuorum(in.countOf(proposal))) {
                prepared = new Prepared(proposal.get(), view());
            } else {
                proposal = Optional.empty();
            }
        }
    }

    /** A prepared process commits once a quorum is prepared for the same. */
    final class Commit extends Round<Optional<Boolean>> {
        @Override
        public void send(Outbox<Optional<Boolean>> out) {
            out.broadcast(proposal);
        }

        @Override
        public void update(Mailbox<Optional<Boolean>> in) {
            if (proposal.isPresent() && isQuorum(in.countOf(proposal))) {
                decide(proposal.get());
            }
            proposal = Optional.empty();
        }
    }

    static final class Claims implements Specification<PbftViewChange> {
        private static final String TIMELY = "all hear of the honest";

        @Override
        public void specify(Spec<PbftViewChange> spec) {
            spec.constrain("0 <= 3f < n", p -> 0 <= p.f && 3 * p.f < p.n());
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("one decides before another", Consensus.someDecided());
        }

        private static boolean isHonest(PbftViewChange p) {
            return p.position() >= p.f;
        }

        private static boolean isBacked(Global<PbftViewChange> g, boolean d) {
            return g.forAll(p -> p.prepared.view == 0
                    || p.prepared.request != d
                    || g.count(q -> isHonest(q) && q.prePrepared.view(d) >= p.prepared.view) > p.f);
        }

        private static boolean isFounded(Global<PbftViewChange> g, boolean d) {
            return g.forAll(p -> p.vouched.view(d) == 0 || g.exists(q -> q.prePrepared.view(d) >= p.vouched.view(d)));
        }

        private static boolean isVouchedFor(Global<PbftViewChange> g, boolean d) {
            return g.forAll(p -> p.prepared.view == 0
                    || p.prepared.request != d
                    || g.forAll(q -> q.vouched.view(d) >= p.prepared.view));
        }

        private static int allowing(Global<PbftViewChange> g, boolean d) {
            return g.count(q -> isHonest(q) && q.eligible.has(d));
        }

        private static boolean isAllowedIfPicked(Global<PbftViewChange> g, boolean d) {
            return g.forAll(p -> !p.proposal.equals(Optional.of(d)) || allowing(g, d) > p.f);
        }

        private static boolean isBelievedIfAllowed(Global<PbftViewChange> g, boolean d) {
            return g.forAll(p -> p.believed.has(d) || allowing(g, d) <= p.f);
        }

        private static boolean isGuarded(Global<PbftViewChange> g, boolean d) {
            return g.forAll(p -> !p.decided(d) || p.isQuorum(g.count(q -> isHonest(q) && guards(g, q, d)) + p.f));
        }

        /** Whether q is prepared for d, and nobody has pre-prepared the other request in a later view. */
        private static boolean guards(Global<PbftViewChange> g, PbftViewChange q, boolean d) {
            return q.prepared.view > 0
                    && q.prepared.request == d
                    && g.forAll(r -> r.prePrepared.view(!d) <= q.prepared.view);
        }

        /** True of every state; progress needs that process, and a proof does not find it by itself. */
        private static boolean oneIsPreparedLast(Global<PbftViewChange> g) {
            return g.exists(p -> g.forAll(q -> q == p || q.prepared.view <= p.prepared.view));
        }

        private static boolean leadsHonestly(Global<PbftViewChange> g) {
            return g.forAll(p -> isHonest(g.at(p.coord())));
        }

        private static boolean honestAreHeard(Global<PbftViewChange> g) {
            return g.forAll(p -> g.forAll(q -> !isHonest(q) || g.heard(p, q)));
        }

        private static boolean haveOneProposal(Global<PbftViewChange> g) {
            return g.forAll(p -> p.proposal.isPresent() && g.forAll(q -> p.proposal.equals(q.proposal)));
        }
    }
}
