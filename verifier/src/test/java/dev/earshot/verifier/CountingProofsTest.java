package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Proofs that compare sets of processes as wholes: those here take hundreds of times as long, or fail, if all parts are compared. */
class CountingProofsTest {
    private abstract static class Silent extends RoundProcess<Integer, Integer> {
        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }
    }

    /** Colours spread; who sees that most have just its own is sure of them. */
    static final class Colours extends Silent {
        record Seen(boolean red, boolean blue) {}

        boolean red;
        boolean blue;
        boolean sure;
        boolean sureOfRed;
        boolean sureOfBlue;

        @Override
        protected void init(Integer input) {
            red = input > 0;
            blue = input < 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Spread());
        }

        final class Spread extends Round<Seen> {
            @Override
            public void send(Outbox<Seen> out) {
                out.broadcast(new Seen(red, blue));
            }

            @Override
            public void update(Mailbox<Seen> in) {
                if (2 * in.count(seen -> seen.red() == red && seen.blue() == blue) > n()) {
                    sure = true;
                    sureOfRed = red;
                    sureOfBlue = blue;
                    return;
                }
                red = red || in.exists(Seen::red);
                blue = blue || in.exists(Seen::blue);
            }
        }

        static final class Claims implements Specification<Colours> {
            @Override
            public void specify(Spec<Colours> spec) {
                spec.invariant(
                        "most have the colours of which somebody is sure",
                        g -> g.forAll(p -> !p.sure
                                || 2 * g.count(q -> (!p.sureOfRed || q.red) && (!p.sureOfBlue || q.blue)) > g.n()));
            }
        }
    }

    /** Everybody learns its place in the order of inputs, all at once. */
    static final class Places extends Silent {
        int own;
        int place;
        boolean first;

        @Override
        protected void init(Integer input) {
            own = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Compare());
        }

        final class Compare extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(own);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (place == 0) {
                    place = 1 + in.count(other -> other < own);
                    first = in.forAll(other -> own <= other);
                }
            }
        }

        static final class Claims implements Specification<Places> {
            @Override
            public void specify(Spec<Places> spec) {
                spec.assume(PerRound.complete());
                spec.invariant("inputs stay", (init, now) -> now.forAll(p -> p.own == init.at(p).own));
                spec.invariant(
                        "a place is one more than how many are before",
                        g -> g.forAll(p -> p.place == 0 || p.place == 1 + g.count(q -> q.own < p.own)));
                spec.invariant(
                        "nobody is before the first", g -> g.forAll(p -> !p.first || g.forAll(q -> p.own <= q.own)));
                spec.property("there are n places", g -> g.forAll(p -> p.place <= g.n()));
                spec.termination("somebody is first")
                        .from("nobody has a place", g -> g.forAll(p -> p.place == 0))
                        .then("there is a first", g -> g.exists(p -> p.first));
            }
        }
    }

    /** Sets grow by that of somebody, until all have the same. */
    static final class Acquaintances extends Silent {
        PidSet known = PidSet.empty();
        boolean done;

        @Override
        protected void init(Integer input) {
            known = PidSet.empty().with(id());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Meet());
        }

        final class Meet extends Round<PidSet> {
            @Override
            public void send(Outbox<PidSet> out) {
                out.broadcast(known);
            }

            @Override
            public void update(Mailbox<PidSet> in) {
                if (in.countOf(known) == n()) {
                    done = true;
                } else if (!in.isEmpty()) {
                    known = known.or(in.any());
                }
            }
        }

        static final class Claims implements Specification<Acquaintances> {
            @Override
            public void specify(Spec<Acquaintances> spec) {
                spec.invariant(
                        "all know the same when somebody is done",
                        g -> g.forAll(p -> !p.done || g.forAll(q -> q.known.equals(p.known))));
            }
        }
    }

    /** Each follows the coordinator, if it hears it, and else itself. */
    static final class Followers extends Silent {
        Pid followed;

        @Override
        protected void init(Integer input) {
            followed = id();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Follow());
        }

        final class Follow extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                followed = in.has(rotating(phase())) ? rotating(phase()) : id();
            }
        }

        static final class Claims implements Specification<Followers> {
            @Override
            public void specify(Spec<Followers> spec) {
                spec.invariant(
                        "all who follow another one follow the same",
                        g -> g.forAll(p -> p.followed == p.id()
                                || g.forAll(q -> q.followed == q.id() || q.followed == p.followed)));
            }
        }
    }

    /** Who has the votes of most leads. */
    static final class Leaders extends Silent {
        Pid vote;
        boolean leads;

        @Override
        protected void init(Integer input) {
            vote = id();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Elect());
        }

        final class Elect extends Round<Pid> {
            @Override
            public void send(Outbox<Pid> out) {
                out.broadcast(vote);
            }

            @Override
            public void update(Mailbox<Pid> in) {
                leads = 2 * in.countOf(id()) > n();
            }
        }

        static final class Claims implements Specification<Leaders> {
            @Override
            public void specify(Spec<Leaders> spec) {
                spec.invariant("at most one leads", g -> g.count(p -> p.leads) <= 1);
                spec.property("no two lead", g -> g.count(p -> p.leads) < 2);
            }
        }
    }

    /** Of those who confirm a value some are wrong, and may say anything; who hears enough is sure of the value. */
    static final class Quorums extends Silent {
        @Parameter("how many are wrong, 0 <= f")
        final int f;

        int value;
        boolean wrong;
        boolean sure;
        int known;

        Quorums(int f) {
            this.f = f;
        }

        @Override
        protected void init(Integer input) {
            value = input;
            wrong = input < 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Confirm());
        }

        final class Confirm extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(value);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                value = wrong && coin() ? 1 : value;
                if (in.exists(v -> 2 * in.countOf(v) > n() + f)) {
                    sure = true;
                    known = in.any(v -> 2 * in.countOf(v) > n() + f);
                }
            }
        }

        static final class Claims implements Specification<Quorums> {
            @Override
            public void specify(Spec<Quorums> spec) {
                spec.constrain("0 <= f", p -> 0 <= p.f);
                spec.invariant(
                        "what is known has a quorum",
                        g -> g.forAll(p -> !p.sure || 2 * g.count(q -> q.wrong || q.value == p.known) > g.n() + p.f));
                spec.property(
                        "if few are wrong, all who are sure know the same",
                        g -> g.exists(p -> g.count(q -> q.wrong) > p.f)
                                || g.forAll(p -> g.forAll(q -> !p.sure || !q.sure || p.known == q.known)));
            }
        }
    }

    /** Two values are left in the end: three that live on need two new crashes in every round. */
    static final class Minima extends Silent {
        int least;

        @Override
        protected void init(Integer input) {
            least = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Flood());
        }

        final class Flood extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(least);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                least = in.isEmpty() ? least : in.min();
            }
        }

        static final class Claims implements Specification<Minima> {
            @Override
            public void specify(Spec<Minima> spec) {
                spec.assume(PerRound.synchronousCrash(p -> p.n() - 1));
                spec.invariant(
                        "two crashes in every round, or two values",
                        g -> g.count(p -> !g.alive(p)) >= 2 * g.round()
                                || g.forAll(p -> g.forAll(q -> g.forAll(r -> !g.alive(p)
                                        || !g.alive(q)
                                        || !g.alive(r)
                                        || p.least == q.least
                                        || q.least == r.least
                                        || p.least == r.least))));
            }
        }
    }

    /** The obligations that are not proved by comparing wholes. */
    private static List<String> open(Protocol<?> protocol) {
        return open(protocol, 1);
    }

    /** The obligations that are not proved in the attempt with this number. */
    private static List<String> open(Protocol<?> protocol, int attempt) {
        RoundSystem system = Reader.create().read(protocol).system().orElseThrow();
        Settings usual = Settings.USUAL;
        Settings.Attempt alone =
                new Settings.Attempt(usual.attempts().get(attempt).tier(), Effort.USUAL, 0);
        Prover prover = new Prover(new Settings(List.of(alone), usual.finite(), 1, 1, 1));
        return Obligations.of(system).stream()
                .filter(obligation -> obligation.alternatives().stream()
                        .noneMatch(sequent -> prover.proveForAll(sequent) instanceof Outcome.Proved))
                .map(ProofObligation::name)
                .toList();
    }

    @Test
    void a_majority_of_which_two_things_are_said_stays_one_when_both_grow() {
        assertThat(open(Protocol.of(Colours::new))).isEmpty();
    }

    @Test
    void what_is_known_of_sizes_does_not_keep_from_what_is_simple_and_finite_groups_have_a_least() {
        assertThat(open(Protocol.of(Places::new))).isEmpty();
    }

    @Test
    void who_was_chosen_among_the_senders_is_counted_as_well() {
        assertThat(open(Protocol.of(Acquaintances::new))).isEmpty();
    }

    @Test
    void a_process_can_be_one_or_another_by_a_condition() {
        assertThat(open(Protocol.of(Followers::new))).isEmpty();
    }

    @Test
    void at_most_one_is_said_by_a_count_as_well_as_by_two_quantifiers() {
        assertThat(open(Protocol.of(Leaders::new), 0)).isEmpty();
    }

    @Tag("medium")
    @Test
    void three_values_among_the_living_need_two_new_crashes() {
        assertThat(open(Protocol.of(Minima::new))).noneMatch(name -> name.startsWith("Flood keeps"));
    }

    @Test
    void two_quorums_have_more_in_common_than_a_third_set_can_hold() {
        assertThat(open(Protocol.of(() -> new Quorums(1)), 2)).isEmpty();
    }
}
