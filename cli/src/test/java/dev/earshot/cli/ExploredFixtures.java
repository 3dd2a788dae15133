package dev.earshot.cli;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Protocols for {@link ExploreAccountTest}. */
public final class ExploredFixtures {
    private ExploredFixtures() {}

    public static class Unclaimed extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Unclaimed.Step());
        }

        class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = 1;
            }
        }
    }

    public static class Limited extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Limited.Step());
        }

        class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = 1;
            }
        }

        public static final class Claims implements Specification<Limited> {
            @Override
            public void specify(Spec<Limited> spec) {
                spec.step("sets", (before, after) -> after.forAll(p -> p.x == 1))
                        .in(Limited.Step.class);
                spec.termination("ends").then("set", g -> g.forAll(p -> p.x == 1));
            }
        }
    }

    /** Terminates, and has a false invariant. */
    public static class EndsWrongly extends Limited {
        public static final class Claims implements Specification<EndsWrongly> {
            @Override
            public void specify(Spec<EndsWrongly> spec) {
                spec.leaveOut(Limited.Claims.class);
                spec.invariant("stays zero", g -> g.forAll(p -> p.x == 0));
                spec.termination("ends").then("set", g -> g.forAll(p -> p.x == 1));
            }
        }
    }

    /** Runs 13 calls, of 6^12 that are inlined where it is read. */
    public static class Branching extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Branching.Step());
        }

        class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.send(rotating(phase()), 0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = f0(in.size());
            }
        }

        private static int f0(int v) {
            return v == 1
                    ? f1(v - 1)
                    : v == 2 ? f1(v - 1) : v == 3 ? f1(v - 1) : v == 4 ? f1(v - 1) : v == 5 ? f1(v) : f1(-v);
        }

        private static int f1(int v) {
            return v == 1
                    ? f2(v - 1)
                    : v == 2 ? f2(v - 1) : v == 3 ? f2(v - 1) : v == 4 ? f2(v - 1) : v == 5 ? f2(v) : f2(-v);
        }

        private static int f2(int v) {
            return v == 1
                    ? f3(v - 1)
                    : v == 2 ? f3(v - 1) : v == 3 ? f3(v - 1) : v == 4 ? f3(v - 1) : v == 5 ? f3(v) : f3(-v);
        }

        private static int f3(int v) {
            return v == 1
                    ? f4(v - 1)
                    : v == 2 ? f4(v - 1) : v == 3 ? f4(v - 1) : v == 4 ? f4(v - 1) : v == 5 ? f4(v) : f4(-v);
        }

        private static int f4(int v) {
            return v == 1
                    ? f5(v - 1)
                    : v == 2 ? f5(v - 1) : v == 3 ? f5(v - 1) : v == 4 ? f5(v - 1) : v == 5 ? f5(v) : f5(-v);
        }

        private static int f5(int v) {
            return v == 1
                    ? f6(v - 1)
                    : v == 2 ? f6(v - 1) : v == 3 ? f6(v - 1) : v == 4 ? f6(v - 1) : v == 5 ? f6(v) : f6(-v);
        }

        private static int f6(int v) {
            return v == 1
                    ? f7(v - 1)
                    : v == 2 ? f7(v - 1) : v == 3 ? f7(v - 1) : v == 4 ? f7(v - 1) : v == 5 ? f7(v) : f7(-v);
        }

        private static int f7(int v) {
            return v == 1
                    ? f8(v - 1)
                    : v == 2 ? f8(v - 1) : v == 3 ? f8(v - 1) : v == 4 ? f8(v - 1) : v == 5 ? f8(v) : f8(-v);
        }

        private static int f8(int v) {
            return v == 1
                    ? f9(v - 1)
                    : v == 2 ? f9(v - 1) : v == 3 ? f9(v - 1) : v == 4 ? f9(v - 1) : v == 5 ? f9(v) : f9(-v);
        }

        private static int f9(int v) {
            return v == 1
                    ? f10(v - 1)
                    : v == 2 ? f10(v - 1) : v == 3 ? f10(v - 1) : v == 4 ? f10(v - 1) : v == 5 ? f10(v) : f10(-v);
        }

        private static int f10(int v) {
            return v == 1
                    ? f11(v - 1)
                    : v == 2 ? f11(v - 1) : v == 3 ? f11(v - 1) : v == 4 ? f11(v - 1) : v == 5 ? f11(v) : f11(-v);
        }

        private static int f11(int v) {
            return v == 1
                    ? f12(v - 1)
                    : v == 2 ? f12(v - 1) : v == 3 ? f12(v - 1) : v == 4 ? f12(v - 1) : v == 5 ? f12(v) : f12(-v);
        }

        private static int f12(int v) {
            return v;
        }

        public static final class Claims implements Specification<Branching> {
            @Override
            public void specify(Spec<Branching> spec) {
                spec.property("small", g -> g.forAll(p -> p.x < 99));
            }
        }
    }
}
