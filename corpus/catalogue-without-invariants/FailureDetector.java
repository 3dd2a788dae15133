package safety;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Failure detection by heartbeats: a process suspects whom it has not heard of for more rounds than its patience lasts, and trusts it
 * again as soon as it hears of it.
 *
 * <p>Safe under any heard-of sets: a process that all have always heard of is never suspected. One that has crashed is suspected from
 * patience + 1 rounds later on. So it is eventually perfect wherever rounds are eventually synchronous.
 *
 * <p>Source: T. Chandra, S. Toueg, "Unreliable failure detectors for reliable distributed systems", JACM 43(2), 1996, section 9.1, with
 * a fixed patience. The input says whether a process sends heartbeats; the output is whom it suspects when it first can.
 */
public final class FailureDetector extends DecidingProcess<Boolean, PidSet> {
    record Heartbeat() {}

    @Parameter("how many silent rounds are forgiven, patience >= 0")
    final int patience;

    boolean beats;
    PidMap<Integer> silence;

    /** Suspects a process after patience + 1 silent rounds. */
    public FailureDetector(int patience) {
        this.patience = patience;
    }

    @Override
    protected void init(Boolean input) {
        beats = input;
        silence = PidMap.of(n(), q -> 0);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Beat());
    }

    PidSet suspected() {
        return silence.where(rounds -> rounds > patience);
    }

    final class Beat extends Round<Heartbeat> {
        @Override
        public void send(Outbox<Heartbeat> out) {
            if (beats) {
                out.broadcast(new Heartbeat());
            }
        }

        @Override
        public void update(Mailbox<Heartbeat> in) {
            silence = PidMap.of(n(), q -> in.has(q) ? 0 : Math.min(silence.get(q), patience) + 1);
            if (round() == patience) {
                decide(suspected());
            }
        }
    }

    static final class Claims implements Specification<FailureDetector> {
        @Override
        public void specify(Spec<FailureDetector> spec) {
            spec.constrain("patience >= 0", p -> p.patience >= 0);
            spec.property(
                    "accuracy",
                    g -> g.forAll(p ->
                            g.none(q -> g.alive(q) && q.beats && p.suspected().contains(q.id()))));
            spec.property(
                    "completeness",
                    g -> g.forAll(p -> g.round() <= p.patience
                            || g.forAll(q -> q.beats || p.suspected().contains(q.id()))));
            spec.step(
                    "silence leads to suspicion",
                    (before, after) -> before.forAll(p -> before.forAll(q -> before.heard(p, q)
                            || after.at(p).suspected().contains(q.id())
                            || after.at(p).silence.get(q.id()) > p.silence.get(q.id()))));
            spec.step(
                    "what is put out is who is suspected then",
                    (before, after) ->
                            after.forAll(p -> before.at(p).decided() || !p.decided() || p.decided(p.suspected())));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "one is suspected wrongly",
                    g -> g.exists(p -> g.exists(q -> q.beats && p.suspected().contains(q.id()))));
        }
    }
}
