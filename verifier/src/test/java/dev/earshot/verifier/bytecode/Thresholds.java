package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Algorithms whose code only large groups reach, with the threshold written in many ways. Behind it is a call of {@code
 * Math.max}, which {@link PlantedMisreading} gets wrong. No large number is a literal in a round.
 */
final class Thresholds {
    private Thresholds() {}

    abstract static class Base extends RoundProcess<Integer, Integer> {
        int x;
        boolean bad;

        abstract void step(Mailbox<Integer> in);

        boolean isPositive() {
            return Math.max(x, 0) > 0;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                step(in);
            }
        }

        static final class Claims implements Specification<Base> {
            @Override
            public void specify(Spec<Base> spec) {
                spec.invariant("only large groups", g -> g.forAll(p -> !p.bad || g.n() > 5));
            }
        }
    }

    static final class Limits {
        static final int SUM = sum();
        static final long WIDE = Math.multiplyExact(SUM, 5_000_000L);

        private Limits() {}

        /** This loop would never end with 2 for 50. */
        private static int sum() {
            int sum = 0;
            for (int i = 3; i != 50; i++) {
                sum += i;
            }
            return sum;
        }
    }

    enum Mode {
        EAGER(400),
        LAZY(900);

        final int limit;

        Mode(int limit) {
            this.limit = limit;
        }
    }

    enum Day {
        MONDAY,
        TUESDAY,
        WEDNESDAY,
        THURSDAY,
        FRIDAY,
        SATURDAY,
        SUNDAY
    }

    static final class Initialised extends Base {
        static final int LIMIT = Math.addExact(200, 200);

        @Override
        void step(Mailbox<Integer> in) {
            if (n() > LIMIT) {
                bad = isPositive();
            }
        }
    }

    static final class OfHelper extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            if (n() > Limits.SUM) {
                bad = isPositive();
            }
        }
    }

    static final class Wide extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            if (n() > Limits.WIDE) {
                bad = isPositive();
            }
        }
    }

    static final class OfEnum extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            Mode mode = in.size() > 1 ? Mode.EAGER : Mode.LAZY;
            if (n() > mode.limit) {
                bad = isPositive();
            }
        }
    }

    static final class OfArray extends Base {
        private static final int[] LIMITS = {400, 900};

        @Override
        void step(Mailbox<Integer> in) {
            if (n() > LIMITS[1]) {
                bad = isPositive();
            }
        }
    }

    static final class OfSet extends Base {
        private static final Set<Integer> SIZES = Set.of(400, 900);

        @Override
        void step(Mailbox<Integer> in) {
            if (SIZES.contains(n())) {
                bad = isPositive();
            }
        }
    }

    static final class SparseKeys extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            switch (n()) {
                case 2 -> bad = false;
                case 400 -> x = 0;
                case 900 -> bad = isPositive();
                default -> {}
            }
        }
    }

    static final class DenseKeys extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            switch (n()) {
                case 400, 401 -> bad = false;
                case 402 -> x = 0;
                case 403 -> x = 1;
                case 404 -> x = 2;
                case 405 -> x = 3;
                case 406 -> x = 4;
                case 408 -> bad = isPositive();
                default -> {}
            }
        }
    }

    static final class Product extends Base {
        private final int k;

        Product() {
            k = 5;
        }

        @Override
        void step(Mailbox<Integer> in) {
            if (n() > k * 5 * 5 * 5) {
                bad = isPositive();
            }
        }
    }

    static final class Shifted extends Base {
        private final int limit;

        Shifted() {
            int bits = 5;
            limit = 1 << (bits + bits);
        }

        @Override
        void step(Mailbox<Integer> in) {
            if (n() > limit) {
                bad = isPositive();
            }
        }
    }

    static final class Multiple extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            if (n() > (in.size() + 1) * 5L * 5 * 5 * 4) {
                bad = isPositive();
            }
        }
    }

    /** No number is large, not even in the relation. */
    static final class Quotient extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            if (n() / 5 / 5 / 5 > 4 && n() / 5 / 5 / 5 / 5 > 4) {
                bad = isPositive();
            }
        }
    }

    static final class InLoop extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            for (int value : in) {
                if (n() / 5 / 5 / 5 > 4 && Math.max(value, 0) > 0) {
                    bad = true;
                }
            }
        }
    }

    /** The misreading is in the test itself, so only a smaller number shows it. */
    static final class InTest extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            bad = Math.max(n() - Limits.SUM, 0) > 0;
        }
    }

    static final class InSelector extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            switch (Math.max(n(), 0)) {
                case 400 -> bad = true;
                default -> {}
            }
        }
    }

    static final class InClaim extends Base {
        @Override
        void step(Mailbox<Integer> in) {}

        static final class Claims implements Specification<InClaim> {
            @Override
            public void specify(Spec<InClaim> spec) {
                spec.leaveOut(Base.Claims.class);
                int limit = Limits.SUM;
                spec.invariant("never bad", g -> g.forAll(p -> !p.bad));
                spec.property("positive", g -> g.n() < limit || g.forAll(p -> !p.bad || p.isPositive()));
            }
        }
    }

    /** The keys of its switch are indices of a table, and the array has a computed length. */
    static final class Weekly extends Base {
        private static final int DAYS = Day.values().length;
        private final int[] marks = new int[DAYS];
        Day day = Day.MONDAY;

        @Override
        void step(Mailbox<Integer> in) {
            marks[DAYS - 1] = x;
            day = switch (day) {
                case MONDAY -> Day.TUESDAY;
                case TUESDAY -> Day.WEDNESDAY;
                case WEDNESDAY -> Day.THURSDAY;
                case THURSDAY -> Day.FRIDAY;
                case FRIDAY -> Day.SATURDAY;
                case SATURDAY -> Day.SUNDAY;
                case SUNDAY -> Day.MONDAY;
            };
        }
    }

    /** No copy changes a method that a static initialiser calls, and the threshold is in no single number. */
    static final class Shared extends Base {
        static final boolean IS_ONE_LARGE = isLarge(1);

        static boolean isLarge(int size) {
            return size / 5 / 5 / 5 > 4;
        }

        @Override
        void step(Mailbox<Integer> in) {
            bad = isLarge(n());
        }
    }

    /** The branch throws in every copy that takes it, and no run takes it. */
    static final class Dead extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            if (in.size() > n()) {
                x = in.size() > n() ? x : Optional.<Integer>empty().orElseThrow();
            }
        }
    }

    interface Counter {
        long stepsTo(int end);
    }

    static final class ByFours implements Counter {
        @Override
        public long stepsTo(int end) {
            long steps = 0;
            for (int i = 0; i != end; i += 4) {
                steps++;
            }
            return steps;
        }
    }

    /** With 2 for 400 the constructor would never end, and its loop is behind an interface. */
    static final class Endless extends Base {
        private final boolean isLong;

        Endless() {
            Counter counter = new ByFours();
            isLong = counter.stepsTo(400) > 0;
        }

        @Override
        void step(Mailbox<Integer> in) {
            if (isLong && n() > 400) {
                bad = isPositive();
            }
        }
    }

    /** Only a library decides whether the lambda runs. */
    static final class Filtered extends Base {
        private static final Set<Integer> SIZES = Set.of(400, 900);

        @Override
        void step(Mailbox<Integer> in) {
            x = Optional.of(n())
                    .filter(SIZES::contains)
                    .map(size -> Math.max(x, 0))
                    .orElse(x);
        }
    }

    /** The branch needs more than the test that leads to it: forced, it throws before it comes to the call. */
    static final class Indexed extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            if (in.size() > Limits.SUM) {
                x = Math.max(in.smallest(Limits.SUM), 0);
            }
        }
    }

    /** A copy must not take the test of whether assertions are on for a branch. */
    static final class Asserting extends Base {
        @Override
        void step(Mailbox<Integer> in) {
            assert in.size() <= n() || in.exists(value -> value > 0);
            if (in.isEmpty()) {
                x = 0;
            }
        }
    }

    static final class OfArgument extends Base {
        private final boolean isCareful;
        private final int limit;

        OfArgument(boolean isCareful, int limit) {
            this.isCareful = isCareful;
            this.limit = limit;
        }

        @Override
        void step(Mailbox<Integer> in) {
            if (isCareful && n() > limit) {
                bad = isPositive();
            }
        }
    }

    static final class OfParameter extends Base {
        @Parameter("a factor")
        final int k;

        private final long limit;

        OfParameter(int k) {
            this.k = k;
            this.limit = (Math.abs(k) + 1L) * 5 * 5 * 5 * 5;
        }

        @Override
        void step(Mailbox<Integer> in) {
            if (n() > limit) {
                bad = isPositive();
            }
        }
    }
}
