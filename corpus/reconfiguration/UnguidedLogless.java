import dev.earshot.specs.*;
import java.util.*;

/** MongoDB's logless reconfiguration, with invariants and lemmas, and no word on which of them each proof uses. */
public final class UnguidedLogless extends RoundProcess<Integer, Integer> {
    record Config(PidSet members, int term, int version) {
        boolean newerThan(Config other) {
            return term > other.term || (term == other.term && version > other.version);
        }

        boolean sameStamp(Config other) {
            return term == other.term && version == other.version;
        }

        boolean hasQuorumIn(PidSet set) {
            return 2 * members.and(set).size() > members.size();
        }
    }

    record Status(Pid from, int term, Config config) {}

    int term;
    boolean primary;
    boolean candidate;
    Pid votedFor;
    Config config;

    @Override protected void init(Integer input) {
        config = new Config(PidSet.all(n()), 0, 0);
        candidate = coin();
    }

    @Override protected List<Round<?>> rounds() { return List.of(new Ask(), new Grant(), new Heartbeat()); }

    @Override protected Optional<Integer> output() { return Optional.empty(); }

    final class Ask extends Round<Status> {
        @Override public void send(Outbox<Status> out) {
            if (candidate) out.broadcast(new Status(id(), term + 1, config));
        }

        @Override public void update(Mailbox<Status> in) {
            votedFor = null;
            Mailbox<Status> eligible = in.where(m -> m.term() > term && !config.newerThan(m.config()));
            if (!eligible.isEmpty()) {
                Status best = eligible.maxBy(Status::term);
                term = best.term();
                votedFor = best.from();
                primary = false;
            }
        }
    }

    final class Grant extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {
            if (votedFor != null) out.send(votedFor, true);
        }

        @Override public void update(Mailbox<Boolean> in) {
            if (in.has(id()) && config.hasQuorumIn(in.senders())) {
                primary = true;
                config = new Config(config.members(), term, config.version());
            }
        }
    }

    final class Heartbeat extends Round<Status> {
        @Override public void send(Outbox<Status> out) { out.broadcast(new Status(id(), term, config)); }

        @Override public void update(Mailbox<Status> in) {
            if (in.exists(m -> m.term() > term)) {
                term = in.maxBy(Status::term).term();
                primary = false;
            }
            if (primary) {
                PidSet current = in.where(m -> m.term() == term && m.config().sameStamp(config)).senders();
                Pid changed = rotating(phase());
                if (config.hasQuorumIn(current) && !changed.equals(id()) && coin()) {
                    PidSet old = config.members();
                    PidSet next = old.contains(changed) ? old.without(changed) : old.with(changed);
                    config = new Config(next, term, config.version() + 1);
                }
            } else if (in.exists(m -> m.config().newerThan(config))) {
                config = in.any(m -> m.config().newerThan(config)).config();
            }
            candidate = config.members().contains(id()) && coin();
        }
    }

    /** Whether every quorum of the configuration has a member that passes the test. */
    static boolean inEveryQuorum(Global<UnguidedLogless> g, Config c, Condition<UnguidedLogless> test) {
        return 2 * g.count(q -> c.members().contains(q.id()) && test.holds(q)) >= c.members().size();
    }

    static boolean active(Global<UnguidedLogless> g, UnguidedLogless p) {
        return !inEveryQuorum(g, p.config, q -> q.config.newerThan(p.config));
    }

    /** Whether every majority of a meets every majority of b. */
    static boolean overlap(PidSet a, PidSet b) {
        return a.size() / 2 + 1 + b.size() / 2 + 1 > a.or(b).size();
    }

    static boolean copied(Global<UnguidedLogless> g, UnguidedLogless later) {
        return g.exists(q -> later.config.equals(q.config) && active(g, q));
    }

    static boolean wins(Global<UnguidedLogless> g, UnguidedLogless p) {
        return p.id().equals(p.votedFor)
                && 2 * g.count(q -> p.config.members().contains(q.id()) && p.id().equals(q.votedFor)) > p.config.members().size();
    }

    static boolean installed(Global<UnguidedLogless> g, UnguidedLogless p) {
        return p.primary && 2 * g.count(q -> p.config.members().contains(q.id()) && q.term == p.term && q.config.sameStamp(p.config))
                > p.config.members().size();
    }

    static final class Claims implements Specification<UnguidedLogless> {
        @Override public void specify(Spec<UnguidedLogless> spec) {
            spec.invariant("one primary in a term", g -> g.forAll(p -> g.forAll(q ->
                    !p.primary || !q.primary || p.term != q.term || p.id().equals(q.id()))));
            spec.reachable("a member is removed", g -> g.exists(p -> p.config.members().size() < g.n()));
            spec.invariant("a primary has stamped its config", g -> g.forAll(p -> !p.primary || p.config.term() == p.term));
            spec.invariant("active configs know all terms", g -> g.forAll(p -> g.forAll(q ->
                    !active(g, p) || inEveryQuorum(g, p.config, r -> r.term >= q.config.term()))));
            spec.invariant("active configs overlap", g -> g.forAll(p -> g.forAll(q ->
                    !active(g, p) || !active(g, q) || overlap(p.config.members(), q.config.members()))));
            spec.invariant("a stamp has one config", g -> g.forAll(p -> g.forAll(q ->
                    !p.config.sameStamp(q.config) || p.config.members().equals(q.config.members()))));
            spec.invariant("a primary has the newest config of its term", g -> g.forAll(p -> g.forAll(q ->
                    !p.primary || q.config.term() != p.config.term() || q.config.version() <= p.config.version())));

            spec.lemma("a vote is fresh", (g, h) -> g.forAll(p -> g.forAll(q -> !p.id().equals(h.at(q).votedFor)
                    || (!q.config.newerThan(p.config) && q.term <= p.term && h.at(q).term == p.term + 1)))).in(Ask.class);
            spec.lemma("a winner was active", (g, h) -> g.forAll(p -> !wins(h, h.at(p)) || active(g, p))).in(Ask.class);
            spec.invariant("a winner is active", g -> g.forAll(p -> !wins(g, p) || active(g, p))).after(Ask.class);
            spec.invariant("a winner has a new term", g -> g.forAll(p -> g.forAll(q -> !wins(g, p) || q.config.term() < p.term)))
                    .after(Ask.class);
            spec.invariant("voters share the term", g -> g.forAll(p -> g.forAll(q ->
                    !p.id().equals(p.votedFor) || !p.id().equals(q.votedFor) || q.term == p.term))).after(Ask.class);
            spec.lemma("one winner", (g, h) -> g.forAll(p -> g.forAll(q -> !wins(g, p) || !wins(g, q) || p.id().equals(q.id())))).in(Grant.class);
            spec.lemma("only a winner moves", (g, h) -> g.forAll(p -> wins(g, p)
                    || (h.at(p).primary == p.primary && h.at(p).config.term() == p.config.term()))).in(Grant.class);
            spec.lemma("Grant activates nobody", (g, h) -> g.forAll(p -> !active(h, h.at(p)) || active(g, p))).in(Grant.class);
            spec.lemma("active configs know the winner", (g, h) -> g.forAll(p -> g.forAll(q ->
                    !active(g, p) || !wins(g, q) || inEveryQuorum(g, p.config, r -> r.term >= q.term)))).in(Grant.class);
            spec.lemma("an installed config is active", (g, h) -> g.forAll(p -> !installed(g, p) || active(g, p))).in(Heartbeat.class);
            spec.lemma("an installed config is the newest", (g, h) -> g.forAll(p -> g.forAll(q ->
                    !installed(g, p) || !q.config.newerThan(p.config)))).in(Heartbeat.class);
            spec.lemma("and the only active one", (g, h) -> g.forAll(p -> g.forAll(q ->
                    !installed(g, p) || !active(g, q) || q.config.sameStamp(p.config)))).in(Heartbeat.class);
            spec.lemma("a change overlaps", (g, h) -> g.forAll(p -> !h.at(p).primary
                    || overlap(p.config.members(), h.at(p).config.members()))).in(Heartbeat.class);
            spec.lemma("stamps and terms grow", (g, h) -> g.forAll(p ->
                    p.term <= h.at(p).term && !p.config.newerThan(h.at(p).config))).in(Heartbeat.class);
            spec.lemma("a config is copied or changed", (g, h) -> g.forAll(p -> g.exists(q -> h.at(p).config.equals(q.config))
                    || (installed(g, p) && h.at(p).primary && h.at(p).config.term() == p.term))).in(Heartbeat.class);
            spec.lemma("an active copy has an active source", (g, h) -> g.forAll(p -> g.forAll(q ->
                    !h.at(p).config.equals(q.config) || !active(h, h.at(p)) || active(g, q)))).in(Heartbeat.class);
            spec.lemma("an active copy knows all terms", (g, h) -> g.forAll(p -> g.forAll(q -> g.forAll(r ->
                    !h.at(p).config.equals(q.config) || !active(g, q)
                            || inEveryQuorum(h, h.at(p).config, x -> x.term >= r.config.term()))))).in(Heartbeat.class);
            spec.lemma("a changed config knows all terms", (g, h) -> g.forAll(p -> g.forAll(r -> !installed(g, p) || !h.at(p).primary
                    || inEveryQuorum(h, h.at(p).config, x -> x.term >= r.config.term())))).in(Heartbeat.class);
            spec.lemma("two copies overlap", (g, h) -> g.forAll(p -> g.forAll(q -> !copied(g, h.at(p)) || !copied(g, h.at(q))
                    || overlap(h.at(p).config.members(), h.at(q).config.members())))).in(Heartbeat.class);
            spec.lemma("beside a change all have the old members", (g, h) -> g.forAll(p -> g.forAll(q -> !installed(g, p)
                    || !copied(g, h.at(q)) || h.at(q).config.members().equals(p.config.members())))).in(Heartbeat.class);
            spec.lemma("a copy overlaps a change", (g, h) -> g.forAll(p -> g.forAll(q -> !h.at(p).primary
                    || !(p.id().equals(q.id()) || h.at(q).config.members().equals(p.config.members()))
                    || (overlap(h.at(p).config.members(), h.at(q).config.members())
                            && overlap(h.at(q).config.members(), h.at(p).config.members()))))).in(Heartbeat.class);
            spec.lemma("one changes", (g, h) -> g.forAll(p -> g.forAll(q ->
                    !installed(g, p) || !installed(g, q) || p.id().equals(q.id())))).in(Heartbeat.class);
            spec.lemma("an active config is a copy or a change", (g, h) -> g.forAll(p -> !active(h, h.at(p))
                    || copied(g, h.at(p)) || (installed(g, p) && h.at(p).primary))).in(Heartbeat.class);
        }
    }
}
