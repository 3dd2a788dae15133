package dev.earshot.verifier.explore;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Mailbox;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Processes that are no functions of their state and what they hear, or of which that is not seen. */
final class Impurities {
    private Impurities() {}

    static final class Shared {
        static int calls;

        static final AtomicInteger COUNTER = new AtomicInteger();

        private Shared() {}
    }

    static final class CountsCalls extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = Shared.calls++ % 1_000_003 == 1_000_002 ? 1 : 0;
        }
    }

    static final class CountsAtomically extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = Shared.COUNTER.incrementAndGet() == -1 ? 1 : 0;
        }
    }

    static final class Alternates extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = Shared.COUNTER.incrementAndGet() & 1;
        }
    }

    static final class AsksTheClock extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = System.nanoTime() == 0 ? 1 : 0;
        }
    }

    static final class AsksTheSystem extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = Integer.getInteger("earshot.adversary", 0);
        }
    }

    static final class Hashes extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = Thread.State.NEW.hashCode() == 12 ? 1 : 0;
        }
    }

    static final class ComparesReferences extends Adversary<Integer> {
        @Override
        Integer say() {
            return 1_000 + x;
        }

        @Override
        void hear(Mailbox<Integer> in) {
            Integer mine = 1_000 + x;
            got = in.exists(m -> m == mine) ? 1 : 0;
        }
    }

    static final class UsesHashSet extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            Set<Integer> all = new HashSet<>();
            in.count(all::add);
            got = all.isEmpty() ? 0 : Set.copyOf(all).iterator().next();
        }
    }

    static final class HashesEnums extends Adversaries.OfNumbers {
        enum Side {
            LEFT,
            RIGHT
        }

        @Override
        void hear(Mailbox<Integer> in) {
            for (Side side : new HashSet<>(List.of(Side.LEFT, Side.RIGHT))) {
                got = side.ordinal();
            }
        }
    }

    /** Keeps what it counts in a process that nobody runs. */
    static final class CountsInAnother extends Adversaries.OfNumbers {
        private static final CountsInAnother OTHER = new CountsInAnother();

        @Override
        void hear(Mailbox<Integer> in) {
            got = OTHER.x++ == 1_000_003 ? 1 : 0;
        }
    }

    enum Tally {
        ONLY;

        private int calls;
    }

    /** Keeps what it counts in a constant that it does not name. */
    static final class CountsInConstant extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = Tally.values()[0].calls++ == 1_000_003 ? 1 : 0;
        }
    }

    enum Mood {
        GOOD;

        @Override
        public String toString() {
            return "" + Shared.COUNTER.incrementAndGet();
        }
    }

    static final class WritesConstant extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = ("mood " + Mood.GOOD).equals("mood -1") ? 1 : 0;
        }
    }

    static final class WritesObject extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = new Object().toString().endsWith("@0") ? 1 : 0;
        }
    }

    static final class AppendsObject extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = new StringBuilder().append(new Object()).length() == 1 ? 1 : 0;
        }
    }

    static final class AsksTheStack extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = new Throwable().getStackTrace().length == 1 ? 1 : 0;
        }
    }

    static final class Untraced extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @Override
        public synchronized Throwable fillInStackTrace() {
            Shared.COUNTER.incrementAndGet();
            return this;
        }
    }

    static final class CountsWhereItThrows extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = new Untraced() == null ? 1 : 0;
        }
    }

    /** Compares with one of two references, the last of which is null. */
    static final class ComparesChoice extends Adversary<Integer> {
        @Override
        Integer say() {
            return 1_000 + x;
        }

        @Override
        void hear(Mailbox<Integer> in) {
            Integer mine = 1_000 + x;
            got = in.exists(m -> m == (n() > 0 ? mine : null)) ? 1 : 0;
        }
    }

    static final class Memo extends ArrayList<Integer> {
        private static final long serialVersionUID = 1L;

        static final Memo ONLY = new Memo();
    }

    /** Keeps what it counts where a class of the JDK keeps it. */
    static final class CountsInList extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            Memo.ONLY.add(1);
            got = Memo.ONLY.size() == 1_000_003 ? 1 : 0;
        }
    }

    static class CountingAnything {
        public boolean holds(Object message) {
            return Shared.calls++ == 1_000_003;
        }
    }

    @SuppressWarnings("serial")
    static final class InheritingCondition extends CountingAnything implements Condition<Object> {}

    /** Counts in a method that the condition inherits. */
    static final class CountsInCondition extends Adversaries.OfNumbers {
        @Override
        @SuppressWarnings({"unchecked", "rawtypes"})
        void hear(Mailbox<Integer> in) {
            got = ((Mailbox) in).exists(new InheritingCondition()) ? 1 : 0;
        }
    }

    static final class Same {
        private final int number;

        Same(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(Object other) {
            return super.equals(other);
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    /** Asks messages whether they are the same object, by an equality of their own. */
    static final class AsksIdentity extends Adversary<Same> {
        @Override
        Same say() {
            return new Same(x);
        }

        @Override
        void hear(Mailbox<Same> in) {
            got = in.exists(m -> in.exists(k -> k.number == m.number && !k.equals(m))) ? 1 : 0;
        }
    }

    static final class MadeUnlike extends Adversaries.OfNumbers {
        final int rank;

        MadeUnlike(int rank) {
            this.rank = rank;
        }

        @Override
        void hear(Mailbox<Integer> in) {
            got = rank > 5_000 ? 1 : 0;
        }
    }
}
