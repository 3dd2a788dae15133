package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntSupplier;

/** Processes of which it is not seen that they do the same again, each for one reason, and beside each its twin of which it is. */
final class Doubted {
    private Doubted() {}

    /** Broadcasts a number, and makes another one of what it hears. */
    abstract static class Numbers extends RoundProcess<Integer, Integer> {
        int x;

        abstract int next(Mailbox<Integer> in);

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Exchange extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = next(in);
            }
        }
    }

    static final class CatchesErrors extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            try {
                return in.size();
            } catch (StackOverflowError e) {
                return 0;
            }
        }
    }

    static final class CatchesExceptions extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            try {
                return in.size();
            } catch (IllegalStateException e) {
                return 0;
            }
        }
    }

    static final class Locks extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            synchronized (this) {
                return in.size();
            }
        }
    }

    static final class DoesNotLock extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            {
                return in.size();
            }
        }
    }

    static final class IsNative extends Numbers {
        private native int elsewhere();

        @Override
        int next(Mailbox<Integer> in) {
            return in.isEmpty() ? elsewhere() : 0;
        }
    }

    static final class IsNotNative extends Numbers {
        private int elsewhere() {
            return 1;
        }

        @Override
        int next(Mailbox<Integer> in) {
            return in.isEmpty() ? elsewhere() : 0;
        }
    }

    static final class Identity {
        @Override
        public boolean equals(Object other) {
            return super.equals(other);
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    record Alike() {
        @Override
        public boolean equals(Object other) {
            return other instanceof Alike;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    static final class AsksIdentity extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return new Identity().equals(new Identity()) ? 1 : 0;
        }
    }

    static final class AsksEquality extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return new Alike().equals(new Alike()) ? 1 : 0;
        }
    }

    static final class ComparesReferences extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            Integer size = in.size();
            return in.count(m -> m == size);
        }
    }

    static final class ComparesValues extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            Integer size = in.size();
            return in.count(m -> m.equals(size));
        }
    }

    static final class WritesListInText extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return ("" + List.of(in.size())).length();
        }
    }

    static final class WritesNumberInText extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return ("" + in.size()).length();
        }
    }

    static final class AsksTheClock extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Long.signum(System.nanoTime());
        }
    }

    static final class AsksNoClock extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Long.signum(in.size());
        }
    }

    enum Mood {
        GOOD
    }

    record Feeling(Mood mood) {}

    static final class HashesRecord extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return new Feeling(Mood.GOOD).hashCode();
        }
    }

    static final class AsksRecord extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return new Feeling(Mood.GOOD).mood().ordinal();
        }
    }

    static final class Shared {
        static int calls;
        static int never = 1;
        static final int[] ARRAY = {1};
        static final List<Integer> FIXED = List.of(1);
        static final List<Integer> LIST = new ArrayList<>();
        static final Growing GROWING = new Growing();
        static final Variable VARIABLE = new Variable();
        static final Constant CONSTANT = new Constant(1);
        static final IntSupplier FUNCTION = () -> 1;
        static final List<Constant> MANY = many(10_001);
        static final List<Constant> FEW = many(100);

        private Shared() {}

        private static List<Constant> many(int count) {
            List<Constant> all = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                all.add(new Constant(i));
            }
            return List.copyOf(all);
        }
    }

    static final class Growing extends TreeSet<Integer> {
        private static final long serialVersionUID = 1L;
    }

    static final class Variable {
        int value;
    }

    record Constant(int value) {}

    static final class WritesStatic extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            Shared.calls = 1;
            return 1;
        }
    }

    static final class WritesLocal extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            int calls = 1;
            return calls;
        }
    }

    static final class ReadsStatic extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.never;
        }
    }

    static final class ReadsArray extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.ARRAY[0];
        }
    }

    static final class ReadsFixedList extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.FIXED.get(0);
        }
    }

    static final class ReadsList extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.LIST.size();
        }
    }

    static final class ReadsGrowing extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.GROWING.size();
        }
    }

    static final class ReadsVariable extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.VARIABLE.value;
        }
    }

    static final class ReadsConstant extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.CONSTANT.value();
        }
    }

    static final class CallsFunction extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.FUNCTION.getAsInt();
        }
    }

    static final class CallsNewFunction extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            IntSupplier function = () -> 1;
            return function.getAsInt();
        }
    }

    static final class ReadsMany extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.MANY.size();
        }
    }

    static final class ReadsFew extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Shared.FEW.size();
        }
    }

    enum Broken {
        ONE;

        static final int HALF = 1 / Integer.parseInt("0");
    }

    enum Whole {
        ONE;

        static final int HALF = 1 / Integer.parseInt("1");
    }

    static final class UsesBrokenEnum extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Broken.ONE.ordinal();
        }
    }

    static final class UsesWholeEnum extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return Whole.ONE.ordinal();
        }
    }

    /** Made with something. */
    static final class Ranked<T> extends Numbers {
        final T rank;

        Ranked(T rank) {
            this.rank = rank;
        }

        @Override
        int next(Mailbox<Integer> in) {
            return rank == null ? 1 : 0;
        }
    }

    /** What processes ask for, one thing each. */
    static final class AsksPhase extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return phase() > 9 ? 1 : 0;
        }
    }

    /** The set calls add for each element of what is added. */
    static final class AsksPhaseInAdd extends Numbers {
        final class Later extends TreeSet<Integer> {
            private static final long serialVersionUID = 1L;

            @Override
            public boolean add(Integer number) {
                return super.add(number + phase());
            }
        }

        @Override
        int next(Mailbox<Integer> in) {
            Later all = new Later();
            all.addAll(List.of(in.size()));
            return all.first();
        }
    }

    static final class AsksWhoItIs extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return in.has(id()) ? 1 : 0;
        }
    }

    static final class AsksItsNumber extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return id().index();
        }
    }

    static final class AsksForContents extends Numbers {
        @Override
        int next(Mailbox<Integer> in) {
            return in.isEmpty() ? 0 : in.min();
        }
    }
}
