package dev.earshot.protocols.progress;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** A family of protocols: a chair decides when it hears a quorum, and the others follow it in the next round. */
@NullMarked
final class ChairedVote extends DecidingProcess<Boolean, Boolean> {
    /** Who is a chair. */
    enum Chairs {
        ALL,
        FIRST,
        FIRST_TWO,
        FIXED_COORDINATOR,
        ROTATING_COORDINATOR,
        /** Those whose input says so. */
        APPOINTED,
        /** The second process, by a field that a round sets. */
        ELECTED;

        /** Whether there may be no chair, so that nobody can follow one. */
        boolean isByField() {
            return this == APPOINTED || this == ELECTED;
        }
    }

    /** How many a chair must hear. */
    enum Quorum {
        ONE,
        TWO,
        THIRD,
        MAJORITY,
        ALL_BUT_ONE
    }

    /** What the good rounds are said to reach. */
    enum Goal {
        CHAIRS_DECIDE,
        SOME_DECIDES,
        MAJORITY_DECIDES,
        ALL_DECIDE
    }

    /**
     * One member of the family.
     *
     * @param asksAll whether the good round has all processes hear a quorum, and not only the chairs
     * @param waits whether the first round waits for a majority, which is assumed of that round
     * @param liars how many may lie
     */
    record Design(Chairs chairs, Quorum quorum, Goal goal, boolean asksAll, boolean waits, int liars) {
        static Design drawn(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            Chairs chairs = Chairs.values()[(int) (seed % Chairs.values().length)];
            int goals = chairs.isByField() ? Goal.SOME_DECIDES.ordinal() + 1 : Goal.values().length;
            return new Design(
                    chairs,
                    Quorum.values()[random.nextInt(Quorum.values().length)],
                    Goal.values()[(int) (seed % goals)],
                    random.nextBoolean(),
                    random.nextInt(4) == 0,
                    random.nextInt(3) == 0 ? 1 : 0);
        }

        Protocol<ChairedVote> protocol() {
            return Protocol.of(() -> new ChairedVote(chairs, quorum), spec -> specify(spec, this));
        }

        /** The third process is appointed. */
        List<Boolean> inputs(int n) {
            return IntStream.range(0, n).mapToObj(p -> p == 2).toList();
        }

        /** The processes that the claim is about. */
        PidSet actors(int n) {
            return goal == Goal.MAJORITY_DECIDES
                    ? PidSet.all(n)
                    : switch (chairs) {
                        case ALL, ROTATING_COORDINATOR -> PidSet.all(n);
                        case FIRST, FIXED_COORDINATOR -> PidSet.ofBits(0b001);
                        case FIRST_TWO -> PidSet.ofBits(0b011);
                        case ELECTED -> PidSet.ofBits(0b010);
                        case APPOINTED -> PidSet.ofBits(0b100);
                    };
        }
    }

    final Chairs chairs;
    final Quorum quorum;

    boolean appointed;
    boolean elected;
    boolean voting;

    ChairedVote(Chairs chairs, Quorum quorum) {
        this.chairs = chairs;
        this.quorum = quorum;
    }

    boolean isChair() {
        return switch (chairs) {
            case ALL -> true;
            case FIRST -> position() == 0;
            case FIRST_TWO -> position() < 2;
            case FIXED_COORDINATOR -> id() == rotating(0);
            case ROTATING_COORDINATOR -> id() == rotating(phase());
            case APPOINTED -> appointed;
            case ELECTED -> elected;
        };
    }

    Pid firstChair() {
        return switch (chairs) {
            case FIXED_COORDINATOR -> rotating(0);
            case ALL, ROTATING_COORDINATOR -> rotating(phase());
            default -> inTurn(0);
        };
    }

    boolean isQuorum(int size) {
        return switch (quorum) {
            case ONE -> size >= 1;
            case TWO -> size >= 2;
            case THIRD -> 3 * size > n();
            case MAJORITY -> 2 * size > n();
            case ALL_BUT_ONE -> size >= n() - 1;
        };
    }

    @Override
    protected void init(Boolean input) {
        appointed = input;
        voting = true;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote(), new Follow());
    }

    final class Vote extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(true);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            voting = false;
            if (isChair() && isQuorum(in.size())) {
                decide(true);
            }
        }
    }

    final class Follow extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(decided());
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            voting = true;
            elected = position() == 1;
            if (in.exists(done -> done)) {
                decide(true);
            }
        }
    }

    private static void specify(Spec<ChairedVote> spec, Design design) {
        int liars = design.liars();
        spec.constrain("n >= 3", p -> p.n() >= 3);
        if (liars > 0) {
            spec.assume(ValueFaults.atMostLiars(p -> liars));
        }
        if (design.waits()) {
            spec.assume("a majority votes", g -> g.forAll(p -> !p.voting || 2 * g.heardCount(p) > g.n()));
            spec.enforce("a majority is heard", (p, heard) -> !p.voting || 2 * heard > p.n());
        }
        // a goal that counts outputs is proved only if they never change
        spec.invariant("a decision is true", g -> g.forAll(p -> !p.decided() || p.decision()));
        GoodPhases<ChairedVote> phases = spec.termination("it decides");
        if (design.asksAll()) {
            phases.when("all hear a quorum", g -> g.forAll(p -> p.isQuorum(g.heardCount(p))));
        } else {
            phases.when("the chairs hear a quorum", g -> g.forAll(p -> !p.isChair() || p.isQuorum(g.heardCount(p))));
        }
        if (design.goal() == Goal.SOME_DECIDES) {
            phases.then("some process has decided", g -> g.none(p -> p.isChair()) || g.exists(p -> p.decided()));
            return;
        }
        phases.then("the chairs have decided", g -> g.forAll(p -> !p.isChair() || p.decided()));
        if (design.goal() != Goal.CHAIRS_DECIDE) {
            follow(phases, design);
        }
    }

    private static void follow(GoodPhases<ChairedVote> phases, Design design) {
        if (design.liars() > 0) {
            phases.when(ValueFaults.noneAltered());
        }
        if (design.goal() == Goal.ALL_DECIDE) {
            phases.when("all hear a chair", g -> g.forAll(p -> g.heard(p, g.at(p.firstChair()))))
                    .then("all have decided", Consensus.allDecided());
        } else {
            phases.when("a majority hears a chair", g -> 2 * g.count(p -> g.heard(p, g.at(p.firstChair()))) > g.n())
                    .then("a majority has decided", g -> 2 * g.count(p -> p.decided()) > g.n());
        }
    }
}
