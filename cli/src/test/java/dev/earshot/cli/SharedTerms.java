package dev.earshot.cli;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Each helper uses its argument twice, 36 times over. No command ends that walks such a term as a tree. */
@SuppressWarnings("ShortCircuitBoolean") // & and | share terms without a branch
public final class SharedTerms {
    private SharedTerms() {}

    private static int cappedOnce(int v, int cap) {
        return Math.min(v, cap);
    }

    private static int cappedSixfold(int v, int cap) {
        return cappedOnce(cappedOnce(cappedOnce(cappedOnce(cappedOnce(cappedOnce(v, cap), cap), cap), cap), cap), cap);
    }

    private static int capped(int v, int cap) {
        return cappedSixfold(
                cappedSixfold(cappedSixfold(cappedSixfold(cappedSixfold(cappedSixfold(v, cap), cap), cap), cap), cap),
                cap);
    }

    private static boolean mixedOnce(boolean v, boolean a, boolean b) {
        return (a | v) & (b | v);
    }

    private static boolean mixedSixfold(boolean v, boolean a, boolean b) {
        return mixedOnce(mixedOnce(mixedOnce(mixedOnce(mixedOnce(mixedOnce(v, a, b), a, b), a, b), a, b), a, b), a, b);
    }

    private static boolean mixed(boolean v, boolean a, boolean b) {
        return mixedSixfold(
                mixedSixfold(mixedSixfold(mixedSixfold(mixedSixfold(mixedSixfold(v, a, b), a, b), a, b), a, b), a, b),
                a,
                b);
    }

    private static boolean flippedOnce(boolean v, boolean a) {
        return a ? v : !v;
    }

    private static boolean flippedSixfold(boolean v, boolean a) {
        return flippedOnce(flippedOnce(flippedOnce(flippedOnce(flippedOnce(flippedOnce(v, a), a), a), a), a), a);
    }

    private static boolean flipped(boolean v, boolean a) {
        return flippedSixfold(
                flippedSixfold(flippedSixfold(flippedSixfold(flippedSixfold(flippedSixfold(v, a), a), a), a), a), a);
    }

    public static class Deep extends DecidingProcess<Integer, Integer> {
        int x;
        int heard;
        boolean all;
        boolean some;
        boolean seen;

        @Override
        protected void init(Integer input) {
            x = capped(input, 1);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Deep.Step());
        }

        class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.send(rotating(phase()), capped(x, 1));
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = capped(in.size(), 2);
                all = in.isComplete();
                some = in.countOf(1) > 0;
                if (mixed(seen, all, some)) {
                    seen = true;
                }
            }
        }

        public static final class Claims implements Specification<Deep> {
            @Override
            public void specify(Spec<Deep> spec) {
                spec.invariant("numbers", g -> g.forAll(p -> capped(p.heard, 3) <= 2));
                spec.property("connectives", g -> g.forAll(p -> mixed(p.heard <= 2, p.all, p.some)));
                spec.property("quantifiers", g -> g.forAll(p -> flipped(g.forAll(q -> q.heard <= 2), p.all)));
                spec.property("counts", g -> g.count(p -> g.exists(q -> mixed(q.seen, q.all, p.some))) <= g.n());
            }
        }
    }

    public static class Wrong extends DecidingProcess<Integer, Integer> {
        boolean all;
        boolean none;
        boolean odd;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wrong.Step());
        }

        class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                all = in.isComplete();
                none = in.size() == 0;
                odd = flipped(!odd, all);
            }
        }

        public static final class Claims implements Specification<Wrong> {
            @Override
            public void specify(Spec<Wrong> spec) {
                spec.invariant("even", g -> g.forAll(p -> mixed(!p.odd, p.all && p.none, p.none)));
            }
        }
    }
}
