package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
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

    static final class Claims implements Specification<DiskPaxos> {
        @Override
        public void specify(Spec<DiskPaxos> spec) {
            Consensus.claim(spec, p -> p.input);
            spec.reachable("a processor has an output", Consensus.someDecided());
        }
    }
}
