package dev.earshot.verifier.validation;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/** Each truth value says that the round has come to a corner where few states are. */
final class Corners extends RoundProcess<Long, Integer> {
    enum Mood {
        CALM,
        TENSE,
        WILD
    }

    @Parameter("any")
    final int f;

    long wide;
    int whole;
    short small;
    byte tiny;
    Integer box;
    Integer other;
    Mood mood;
    Pid friend;
    PidSet friends;

    boolean fromFiveThousand;
    boolean exact;
    boolean negative;
    boolean beyondInt;
    boolean endOfLong;
    boolean endOfInt;
    boolean endOfShort;
    boolean endOfByte;
    boolean power;
    boolean many;
    boolean manyProcesses;
    boolean late;
    boolean permissive;
    boolean nothing;
    boolean equalBoxes;
    boolean wildNeighbours;
    boolean nobody;
    boolean everybody;
    boolean farCoordinator;

    Corners(int f) {
        this.f = f;
    }

    @Override
    protected void init(Long input) {
        wide = input;
        mood = input > 0 ? Mood.CALM : Mood.WILD;
        friend = id();
        friends = PidSet.empty();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Look());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Look extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(whole);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            fromFiveThousand = in.exists(m -> m >= 5000);
            exact = whole == 77_777;
            negative = wide < -1_000_000_000_000L;
            beyondInt = wide == 4_294_967_296L;
            endOfLong = wide < -4_500_000_000_000_000_000L;
            endOfInt = whole == Integer.MAX_VALUE;
            endOfShort = small == Short.MIN_VALUE;
            endOfByte = tiny == Byte.MAX_VALUE;
            power = whole == 65_535;
            many = in.size() > 30;
            manyProcesses = n() == 48;
            late = phase() == 12_345;
            permissive = f > 1000;
            nothing = box == null;
            equalBoxes = box != null && other != null && box > 200 && box.equals(other);
            wildNeighbours = mood == Mood.WILD && in.countOf(whole) > 3;
            nobody = friends.isEmpty() && n() > 4;
            everybody = friends.size() == n() && n() > 4;
            farCoordinator = whole == 100_000 && rotating(whole) == id();
        }
    }

    static final class Claims implements Specification<Corners> {
        @Override
        public void specify(Spec<Corners> spec) {
            spec.property("few are far", g -> g.forAll(p -> p.whole < 300_000));
        }
    }
}
