package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Consensus with a lock for each value, after Dwork, Lynch and Stockmeyer. A later lock on another value releases one. */
public class ValueLocks extends CoordinatedProcess<Integer, Integer> {
    int input;
    final Map<Integer, Integer> locks = new HashMap<>();
    Integer proposal;
    boolean hasLocked;

    @Override
    protected void init(Integer value) {
        input = value;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Report(), new Lock(), new Acknowledge(), new Release());
    }

    boolean releases(int mine, int other) {
        return other >= mine;
    }

    final class Report extends ToCoordinator<Map<Integer, Integer>> {
        @Override
        public void send(Outbox<Map<Integer, Integer>> out) {
            out.send(coord(), Map.copyOf(locks));
        }

        @Override
        public void update(Mailbox<Map<Integer, Integer>> in) {
            boolean isAcceptable =
                    in.where(m -> m.keySet().stream().allMatch(v -> v == input)).isMajority();
            proposal = isAcceptable ? input : null;
        }
    }

    final class Lock extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            hasLocked = in.has(coord());
            if (hasLocked) {
                locks.put(in.from(coord()), phase());
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (hasLocked) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (proposal != null && in.isMajority()) {
                decide(proposal);
            }
        }
    }

    final class Release extends Round<Map<Integer, Integer>> {
        @Override
        public void send(Outbox<Map<Integer, Integer>> out) {
            out.broadcast(Map.copyOf(locks));
        }

        @Override
        public void update(Mailbox<Map<Integer, Integer>> in) {
            locks.entrySet()
                    .removeIf(mine -> in.exists(m -> m.entrySet().stream()
                            .anyMatch(other -> !other.getKey().equals(mine.getKey())
                                    && releases(mine.getValue(), other.getValue()))));
        }
    }

    static final class Claims implements Specification<ValueLocks> {
        @Override
        public void specify(Spec<ValueLocks> spec) {
            spec.property("agreement", Consensus.agreement());
        }
    }

    /** An earlier lock releases a later one too. */
    public static final class AnyReleases extends ValueLocks {
        @Override
        boolean releases(int mine, int other) {
            return true;
        }

        static final class Claims implements Specification<AnyReleases> {
            @Override
            public void specify(Spec<AnyReleases> spec) {
                spec.leaveOut(ValueLocks.Claims.class);
                spec.property("agreement", Consensus.agreement());
            }
        }
    }
}
