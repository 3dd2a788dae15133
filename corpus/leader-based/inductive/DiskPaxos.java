package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.Arrays;
import java.util.List;

/**
 * Disk Synod, the core of Disk Paxos (Gafni and Lamport, 2003), after the TLA+ specification in its appendix.
 *
 * <p>Changed: every process is a processor and a disk, and a processor must write and read a majority of the disks in
 * one pair of rounds, or try again. It gives up when its ballots run out. Left out: recovery after a failure.
 */
public final class DiskPaxos extends DecidingProcess<Integer, Integer> {
    record Block(int mbal, int bal, Integer inp) {}

    record Contents(List<Block> blocks) {}

    Integer input;
    Block dblock;
    int stage = 1; // the specification's phase: 1, 2, or 3 when finished
    Block[] disk;
    PidSet writers = PidSet.empty();

    @Override
    protected void init(Integer value) {
        input = value;
        dblock = new Block(id().index() + 1, 0, null);
        disk = new Block[n()];
        Arrays.fill(disk, new Block(0, 0, null));
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Write(), new Read());
    }

    final class Write extends Round<Block> {
        @Override
        public void send(Outbox<Block> out) {
            if (stage != 3) {
                out.broadcast(dblock);
            }
        }

        @Override
        public void update(Mailbox<Block> in) {
            writers = in.senders();
            for (Pid q : in.senders()) {
                disk[q.index()] = in.from(q);
            }
        }
    }

    final class Read extends Round<Contents> {
        @Override
        public void send(Outbox<Contents> out) {
            for (Pid q : writers) {
                out.send(q, new Contents(List.of(disk)));
            }
        }

        @Override
        public void update(Mailbox<Contents> in) {
            if (stage == 3) {
                return;
            }
            if (in.exists(d -> d.blocks().stream().anyMatch(b -> b.mbal() > dblock.mbal()))) {
                startBallot();
            } else if (in.isMajority() && stage == 1) {
                Block maxBlk = dblock;
                for (Contents d : in) {
                    for (Block b : d.blocks()) {
                        if (b.bal() > maxBlk.bal()) {
                            maxBlk = b;
                        }
                    }
                }
                dblock = new Block(dblock.mbal(), dblock.mbal(), maxBlk.inp() == null ? input : maxBlk.inp());
                stage = 2;
            } else if (in.isMajority()) {
                decide(dblock.inp());
                stage = 3;
            }
        }
    }

    void startBallot() {
        if (dblock.mbal() > Integer.MAX_VALUE - n()) {
            stage = 3;
        } else {
            dblock = new Block(dblock.mbal() + n(), dblock.bal(), dblock.inp());
            stage = 1;
        }
    }

    Block of(DiskPaxos p) { return disk[p.id().index()]; }
    boolean owns(int b) { return b > 0 && inTurn(b - 1).equals(id()); }
    static boolean ok(Block b) { return 0 <= b.bal() && b.bal() <= b.mbal() && (b.bal() == 0) == (b.inp() == null); }
    static boolean agrees(Block b, Block c) { return b.bal() < c.bal() || java.util.Objects.equals(b.inp(), c.inp()); }
    static boolean chosen(Global<DiskPaxos> g, DiskPaxos c) {
        return c.stage == 3 && c.dblock.bal() > 0 && 2 * g.count(d -> d.of(c).bal() >= c.dblock.bal()) > g.n()
            && g.forAll(q -> agrees(q.dblock, c.dblock)) && g.forAll(q -> g.forAll(d -> agrees(d.of(q), c.dblock)));
    }
    static boolean reads(Global<DiskPaxos> g, DiskPaxos p, DiskPaxos d) { return g.heard(p, d) && d.writers.contains(p.id()); }
    static boolean wins(Global<DiskPaxos> g, DiskPaxos p) {
        return p.stage != 3 && 2 * g.count(d -> reads(g, p, d)) > g.n() && g.forAll(d -> !reads(g, p, d) || g.forAll(q -> d.of(q).mbal() <= p.dblock.mbal()));
    }

    static final class Claims implements Specification<DiskPaxos> {
        @Override
        public void specify(Spec<DiskPaxos> spec) {
            Consensus.claim(spec, p -> p.input);
            spec.reachable("a processor has an output", Consensus.someDecided());
            spec.invariant("shape", g -> g.forAll(p -> ok(p.dblock) && p.dblock.mbal() > 0 && 1 <= p.stage && p.stage <= 3 && (p.stage != 1 || p.dblock.bal() < p.dblock.mbal()) && (p.stage != 2 || p.dblock.bal() == p.dblock.mbal())));
            spec.invariant("copies", g -> g.forAll(p -> g.forAll(d -> ok(d.of(p)) && d.of(p).mbal() <= p.dblock.mbal() && d.of(p).bal() <= p.dblock.bal() && agrees(d.of(p), p.dblock))));
            spec.invariant("owned", g -> g.forAll(p -> p.owns(p.dblock.mbal()) && (p.dblock.bal() == 0 || p.owns(p.dblock.bal()))));
            spec.lemma("distinct", (g, a) -> g.forAll(p -> g.forAll(q -> p.id().equals(q.id()) || p.dblock.mbal() != q.dblock.mbal() && p.dblock.mbal() != q.dblock.bal()))).in(Read.class);
            spec.invariant("written", g -> g.forAll(p -> g.forAll(d -> !d.writers.contains(p.id()) || d.of(p).equals(p.dblock)))).after(Write.class);
            spec.invariant("promised", g -> g.forAll(p -> 2 * g.count(d -> d.of(p).mbal() >= p.dblock.bal()) > g.n()));
            spec.invariant("lock", g -> g.forAll(p -> !p.decided() || g.exists(c -> p.decision().equals(c.dblock.inp()) && chosen(g, c))));
            spec.invariant("block input", (i, g) -> g.forAll(p -> p.dblock.inp() == null || i.exists(q -> q.input.equals(p.dblock.inp()))));
            spec.invariant("disk input", (i, g) -> g.forAll(p -> g.forAll(d -> d.of(p).inp() == null || i.exists(q -> q.input.equals(d.of(p).inp())))));
            spec.proof("owned").using("shape", "lap");
            spec.proof("distinct").using("owned");
            spec.lemma("lap", (g, a) -> g.forAll(p -> p.dblock.mbal() > Integer.MAX_VALUE - g.n() || p.inTurn(p.dblock.mbal() - 1 + g.n()).equals(p.inTurn(p.dblock.mbal() - 1)))).in(Read.class);
            spec.proof("lap").using("shape");
            spec.lemma("one winner", (g, a) -> g.forAll(p -> g.forAll(q -> !wins(g, p) || !wins(g, q) || p.id().equals(q.id())))).in(Read.class);
            spec.proof("one winner").using("distinct", "written");
            spec.lemma("winner top", (g, a) -> g.forAll(p -> !wins(g, p) || g.forAll(q -> p.id().equals(q.id()) || q.dblock.bal() < p.dblock.mbal()))).in(Read.class);
            spec.proof("winner top").using("distinct", "promised");
            spec.lemma("adopts", (g, a) -> g.forAll(c -> !chosen(g, c) || g.forAll(p -> agrees(a.at(p).dblock, c.dblock)))).in(Read.class);
            spec.proof("adopts").using("shape", "copies");
            spec.lemma("stays", (g, a) -> g.forAll(c -> !chosen(g, c) || chosen(a, a.at(c)))).in(Read.class);
            spec.proof("stays").using("adopts");
            spec.lemma("becomes", (g, a) -> g.forAll(c -> !wins(g, c) || c.stage != 2 || chosen(a, a.at(c)))).in(Read.class);
            spec.proof("becomes").using("shape", "copies", "written", "one winner", "winner top");
            spec.proof("lock").using("shape", "copies", "stays", "becomes");
        }
    }
}
