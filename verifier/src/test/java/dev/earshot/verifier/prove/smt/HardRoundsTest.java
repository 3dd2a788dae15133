package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.Topology;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each kind of argument is proved by the short attempts, with no search of small groups, and not if it is off by one. */
@Tag("slow")
class HardRoundsTest {

    /** A process with one round, in which it may hear of f liars. */
    abstract static class OneRound extends RoundProcess<Integer, Integer> {
        @Parameter("how many may lie")
        final int f;

        int x;

        OneRound(int f) {
            this.f = f;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        boolean isHonest() {
            return position() >= f;
        }
    }

    /** Drops the f least and the f greatest values, and moves to the middle of the rest. */
    static final class Midpoint extends OneRound {
        Midpoint(int f) {
            super(f);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Trim());
        }

        final class Trim extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = (in.smallest(f + 1) + in.smallest(in.size() - f)) / 2;
            }
        }
    }

    /** Chooses a value of which more than f votes are possible: all but a few others agree with them, or are older. */
    static final class Choosing extends OneRound {
        record Vote(int x, int ts) {}

        int ts;
        int heard;
        Optional<Integer> chosen = Optional.empty();

        Choosing(int f) {
            super(f);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Choose());
        }

        final class Choose extends Round<Vote> {
            @Override
            public void send(Outbox<Vote> out) {
                out.broadcast(new Vote(x, ts));
            }

            @Override
            public void update(Mailbox<Vote> in) {
                heard = in.size();
                chosen = in.exists(m -> isBacked(in, m))
                        ? Optional.of(in.any(m -> isBacked(in, m)).x())
                        : Optional.empty();
            }

            private boolean isBacked(Mailbox<Vote> in, Vote m) {
                return in.count(o -> o.x() == m.x() && in.count(r -> r.x() == o.x() || r.ts() < o.ts()) > 2 * f) > f;
            }
        }
    }

    /** Passes values around the ring, and keeps the greatest. */
    static final class Passing extends OneRound {
        int token;
        int best;

        Passing(int f) {
            super(f);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pass());
        }

        int from(Passing other) {
            int ahead = position() - other.position();
            return ahead >= 0 ? ahead : ahead + n();
        }

        final class Pass extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.send(right(), token);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.has(left())) {
                    token = in.from(left());
                    best = Math.max(best, token);
                }
            }
        }
    }

    private static Sequent step(Protocol<?> protocol) {
        return Obligations.of(Reader.create().read(protocol).orElseThrow()).stream()
                .filter(each -> each.kind() == ProofObligation.Kind.STEP)
                .findFirst()
                .orElseThrow()
                .alternatives()
                .get(0);
    }

    private boolean proves(Sequent sequent) {
        return new ProofSearch.Goal(new Prover(Settings.USUAL), sequent)
                .persist()
                .isPresent();
    }

    private void assertFalse(Sequent wrong, int n) {
        assertThat(new Prover(Settings.USUAL).refute(wrong, n)).isInstanceOf(SearchResult.Found.class);
        assertThat(proves(wrong)).isFalse();
    }

    private static Sequent halves(int spare, int rounding) {
        return step(Protocol.of(() -> new Midpoint(0), spec -> {
            spec.constrain("few lie", p -> 0 <= p.f && 3 * p.f + spare <= p.n());
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.assume("the honest are heard", g -> g.forAll(p -> g.forAll(q -> !q.isHonest() || g.heard(p, q))));
            spec.invariant("natural", g -> g.forAll(p -> p.x >= 0));
            spec.step(
                    "halves",
                    (g, after) -> after.forAll(p -> after.forAll(q -> g.exists(a ->
                            a.isHonest() && g.exists(b -> b.isHonest() && 2 * (p.x - q.x) <= a.x - b.x + rounding)))));
        }));
    }

    @Test
    void trimmed_ranges_meet_so_midpoints_are_half_as_far_apart() {
        assertThat(proves(halves(1, 1))).isTrue();
        assertFalse(halves(0, 1), 3);
        assertFalse(halves(1, 0), 4);
    }

    private static Sequent locked(int outside, int heard) {
        return step(Protocol.of(() -> new Choosing(0), spec -> {
            spec.constrain("n > 4f", p -> 0 <= p.f && 4 * p.f < p.n());
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.invariant(
                    "0 is locked",
                    g -> g.forAll(p ->
                            g.count(q -> q.isHonest() && g.forAll(r -> !r.isHonest() || r.ts < q.ts || r.x == 0))
                                    >= g.n() - 2 * p.f - outside));
            spec.step(
                    "0 is chosen",
                    (g, after) ->
                            after.forAll(p -> p.chosen.isPresent() ? p.chosen.get() == 0 : p.heard <= 3 * p.f - heard));
        }));
    }

    @Test
    void a_count_inside_a_count_finds_the_locked_value() {
        assertThat(proves(locked(0, 0))).isTrue();
        assertFalse(locked(1, 0), 5);
        assertFalse(locked(0, 1), 5);
    }

    private static Sequent seen(int further) {
        return step(Protocol.of(() -> new Passing(0), spec -> {
            spec.assume(Topology.oneWayRing());
            spec.invariant(
                    "a token has come as far as the round",
                    g -> g.forAll(p -> g.exists(q -> p.from(q) == g.round() && p.token == q.x)));
            spec.invariant("the best is a value", g -> g.forAll(p -> g.exists(q -> q.x == p.best)));
            spec.invariant("seen", g -> g.forAll(p -> g.forAll(q -> p.from(q) > g.round() || q.x <= p.best)));
            spec.step(
                    "one more is seen",
                    (g, after) ->
                            g.forAll(p -> g.forAll(q -> p.from(q) != g.round() + further || q.x <= after.at(p).best)));
        }));
    }

    @Test
    void a_token_comes_from_one_step_further_and_not_from_two() {
        assertThat(proves(seen(1))).isTrue();
        assertFalse(seen(2), 3);
    }
}
