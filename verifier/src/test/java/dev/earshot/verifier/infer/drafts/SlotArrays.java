package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Paxos on n slots at once, with loops over arrays. A leader fills the slots up to the first that has no vote. */
@SuppressWarnings("ArrayRecordComponent")
public class SlotArrays extends CoordinatedProcess<Integer, Integer> {
    record Votes(int[] ballots, int[] values) {}

    record Decrees(int count, int[] values) {}

    int command;
    int[] ballots;
    int[] values;
    int proposed;
    int[] proposals;
    boolean[] learnt;
    int[] log;

    @Override
    protected void init(Integer input) {
        command = input;
        ballots = new int[slots()];
        Arrays.fill(ballots, -1);
        values = new int[slots()];
        proposals = new int[slots()];
        learnt = new boolean[slots()];
        log = new int[slots()];
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Promise(), new Accept(), new Learn());
    }

    int slots() {
        return n();
    }

    int rank(Votes votes, int slot) {
        return votes.ballots()[slot];
    }

    final class Promise extends ToCoordinator<Votes> {
        @Override
        public void send(Outbox<Votes> out) {
            out.send(coord(), new Votes(ballots.clone(), values.clone()));
        }

        @Override
        public void update(Mailbox<Votes> in) {
            proposed = 0;
            if (!in.isMajority()) {
                return;
            }
            for (int s = 0; s < slots(); s++) {
                int slot = s;
                Votes best = in.maxBy(m -> rank(m, slot));
                proposed = s + 1;
                if (best.ballots()[s] < 0) {
                    proposals[s] = command;
                    break;
                }
                proposals[s] = best.values()[s];
            }
        }
    }

    final class Accept extends FromCoordinator<Decrees> {
        @Override
        public void send(Outbox<Decrees> out) {
            if (proposed > 0) {
                out.broadcast(new Decrees(proposed, proposals.clone()));
            }
        }

        @Override
        public void update(Mailbox<Decrees> in) {
            if (!in.has(coord())) {
                return;
            }
            Decrees decrees = in.from(coord());
            for (int s = 0; s < slots() && s < decrees.count(); s++) {
                ballots[s] = phase();
                values[s] = decrees.values()[s];
            }
        }
    }

    final class Learn extends Round<Votes> {
        @Override
        public void send(Outbox<Votes> out) {
            out.broadcast(new Votes(ballots.clone(), values.clone()));
        }

        @Override
        public void update(Mailbox<Votes> in) {
            for (int s = 0; s < slots(); s++) {
                int slot = s;
                Mailbox<Votes> current = in.where(m -> m.ballots()[slot] == phase());
                if (current.isMajority()) {
                    learnt[s] = true;
                    log[s] = current.any().values()[s];
                }
            }
        }
    }

    static <P extends SlotArrays> void claim(Spec<P> spec) {
        spec.property(
                "agreement",
                g -> g.forAll(p -> g.forAll(q -> IntStream.range(0, p.slots())
                        .allMatch(s -> !p.learnt[s] || !q.learnt[s] || p.log[s] == q.log[s]))));
    }

    static final class Claims implements Specification<SlotArrays> {
        @Override
        public void specify(Spec<SlotArrays> spec) {
            claim(spec);
        }
    }

    /** The reader writes out the loops over so few slots. */
    public static final class Five extends SlotArrays {
        @Override
        int slots() {
            return 5;
        }

        static final class Claims implements Specification<Five> {
            @Override
            public void specify(Spec<Five> spec) {
                spec.leaveOut(SlotArrays.Claims.class);
                claim(spec);
            }
        }
    }

    /** In all slots but the first, a leader adopts the oldest vote. */
    public static final class OldestVote extends SlotArrays {
        @Override
        int rank(Votes votes, int slot) {
            return slot == 0 ? votes.ballots()[slot] : -votes.ballots()[slot];
        }

        static final class Claims implements Specification<OldestVote> {
            @Override
            public void specify(Spec<OldestVote> spec) {
                spec.leaveOut(SlotArrays.Claims.class);
                claim(spec);
            }
        }
    }
}
