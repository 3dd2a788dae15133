package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lists as sequences: LastVoting in which each coordinator extends the latest log that it hears of. */
@Tag("heavy")
class GrowingLogTest {
    public static final class LogVoting<V> extends CoordinatedProcess<V, V> {
        record Stamped<V>(List<V> log, int ts) {}

        V command;
        List<V> log = List.of();
        int ts;
        List<V> vote = List.of();
        boolean commit;
        List<V> learned = List.of();

        public LogVoting() {}

        @Override
        protected void init(V input) {
            command = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Collect(), new Propose(), new Learn());
        }

        final class Collect extends Round<Stamped<V>> {
            @Override
            public void send(Outbox<Stamped<V>> out) {
                out.send(coord(), new Stamped<>(log, ts));
            }

            @Override
            public void update(Mailbox<Stamped<V>> in) {
                if (id().equals(coord()) && in.isMajority()) {
                    List<V> longer = new ArrayList<>(in.maxBy(Stamped::ts).log());
                    longer.add(command);
                    vote = longer;
                    commit = true;
                }
            }
        }

        final class Propose extends Round<List<V>> {
            @Override
            public void send(Outbox<List<V>> out) {
                if (commit) {
                    out.broadcast(vote);
                }
            }

            @Override
            public void update(Mailbox<List<V>> in) {
                if (in.has(coord())) {
                    log = in.from(coord());
                    ts = phase() + 1;
                }
            }
        }

        final class Learn extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (ts == phase() + 1) {
                    out.broadcast(true);
                }
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (ts == phase() + 1 && in.isMajority()) {
                    learned = log;
                }
                commit = false;
            }
        }

        static <V> boolean isPrefix(List<V> a, List<V> b) {
            return a.size() <= b.size() && a.equals(b.subList(0, a.size()));
        }

        static final class Claims<V> implements Specification<LogVoting<V>> {
            @Override
            public void specify(Spec<LogVoting<V>> spec) {
                spec.invariant(
                        "what is learned is locked",
                        g -> g.forAll(p ->
                                2 * g.count(q -> g.forAll(r -> r.ts < q.ts || isPrefix(p.learned, r.log))) > g.n()));
                spec.invariant(
                        "votes extend what is learned",
                        g -> g.forAll(p -> g.forAll(q -> !q.commit || isPrefix(p.learned, q.vote))));
                spec.invariant("a phase starts without a vote", g -> g.none(p -> p.commit))
                        .after(LogVoting.Learn.class);
                spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                        .after(LogVoting.Collect.class, LogVoting.Learn.class);
                spec.invariant(
                                "a new timestamp comes with the vote",
                                g -> g.forAll(p -> p.ts <= g.phase()
                                        || (p.ts == g.phase() + 1
                                                && g.at(p.coord()).commit
                                                && p.log.equals(g.at(p.coord()).vote))))
                        .after(LogVoting.Propose.class);
                spec.invariant(
                        "learned logs agree",
                        g -> g.forAll(
                                p -> g.forAll(q -> isPrefix(p.learned, q.learned) || isPrefix(q.learned, p.learned))));
                spec.step("a learned log only grows", (a, b) -> a.forAll(p -> isPrefix(p.learned, b.at(p).learned)));
            }
        }
    }

    @Test
    void learned_logs_are_prefixes_of_each_other() {
        assertThat(new Verifier().verify(Protocol.of(LogVoting.class, Map.of())).claims())
                .isNotEmpty()
                .allSatisfy(
                        claim -> assertThat(claim.verdict()).as(claim.name()).isInstanceOf(Verdict.Proved.class));
    }
}
