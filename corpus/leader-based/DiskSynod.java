package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * The Disk Synod algorithm of "Disk Paxos" (Gafni, Lamport 2003). Every process is a processor and hosts one disk,
 * with a block for each processor. Processor i uses the ballots i + 1, i + 1 + n, and so on; several may compete.
 * Left out: recovery of a processor (phase 0), and the broadcast of the output.
 */
public final class DiskSynod extends CoordinatedProcess<Integer, Integer> {
    enum Stage { IDLE, ONE, TWO, DONE }

    record Block(long mbal, long bal, Integer inp) {}

    Integer input;
    Stage stage = Stage.IDLE;
    Block dblock = new Block(0, 0, null);
    PidMap<Block> disk;

    @Override
    protected void init(Integer value) {
        input = value;
        disk = PidMap.of(n(), q -> new Block(0, 0, null));
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Write(), new Read());
    }

    private boolean inBallot() {
        return stage == Stage.ONE || stage == Stage.TWO;
    }

    private void startBallot() {
        long next = dblock.mbal() == 0 ? position() + 1 : dblock.mbal() + n();
        dblock = new Block(next, dblock.bal(), dblock.inp());
        stage = Stage.ONE;
    }

    final class Write extends Round<Block> {
        @Override
        public void send(Outbox<Block> out) {
            if (inBallot()) {
                out.broadcast(dblock);
            }
        }

        @Override
        public void update(Mailbox<Block> in) {
            for (Pid q : in.senders()) {
                disk = disk.with(q, in.from(q));
            }
        }
    }

    final class Read extends Round<PidMap<Block>> {
        @Override
        public void send(Outbox<PidMap<Block>> out) {
            out.broadcast(disk);
        }

        @Override
        public void update(Mailbox<PidMap<Block>> in) {
            if (inBallot()) {
                endPhase(in.where(d -> d.get(id()).equals(dblock)));
            }
            if (stage == Stage.IDLE && id().equals(coord())) {
                startBallot();
            }
        }

        private void endPhase(Mailbox<PidMap<Block>> written) {
            if (written.exists(d -> !d.where(b -> b.mbal() > dblock.mbal()).isEmpty())) {
                stage = Stage.IDLE;
            } else if (written.isMajority() && stage == Stage.TWO) {
                stage = Stage.DONE;
                decide(dblock.inp());
            } else if (written.isMajority()) {
                Block best = dblock;
                for (PidMap<Block> d : written) {
                    for (Block b : d.values()) {
                        if (b.bal() > best.bal()) {
                            best = b;
                        }
                    }
                }
                dblock = new Block(dblock.mbal(), dblock.mbal(), best.inp() == null ? input : best.inp());
                stage = Stage.TWO;
            }
        }
    }

    static final class Claims implements Specification<DiskSynod> {
        @Override
        public void specify(Spec<DiskSynod> spec) {
            Consensus.claim(spec, p -> p.input);
            spec.reachable("a processor has an output", Consensus.someDecided());
        }
    }
}
