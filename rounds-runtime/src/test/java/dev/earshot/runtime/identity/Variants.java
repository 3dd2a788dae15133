package dev.earshot.runtime.identity;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess.Revision;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;

/** Versions of one algorithm. Each is called {@code Vote}, and the enclosing type says what is different. */
final class Variants {
    static final AtomicReference<IntPredicate> ORACLE = new AtomicReference<>();
    static final CompletableFuture<Integer> RELEASE = new CompletableFuture<>();

    private Variants() {}

    /** Adopts the smallest value, and decides it on a quorum. */
    abstract static class Base<V extends Comparable<V>> extends DecidingProcess<V, V> {
        V x;

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Adopt(), new Decide());
        }

        boolean isQuorum(int count) {
            return 2 * count > n();
        }

        final class Adopt extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                out.broadcast(x);
            }

            /** Throws on an empty mailbox. */
            @Override
            public void update(Mailbox<V> in) {
                x = in.min();
            }
        }

        final class Decide extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<V> in) {
                if (isQuorum(in.countOf(x))) {
                    decide(x);
                }
            }
        }
    }

    interface Original {
        final class Vote<V extends Comparable<V>> extends Base<V> {}
    }

    /** No base class, other names of rounds and locals, another order of methods, other addressing, and claims. */
    interface Rewritten {
        final class Vote<V extends Comparable<V>> extends DecidingProcess<V, V> {
            V x;

            final class Second extends Round<V> {
                @Override
                public void update(Mailbox<V> heard) {
                    int equal = heard.count(x::equals);
                    if (equal >= n() / 2 + 1) {
                        decide(x);
                    }
                }

                @Override
                public void send(Outbox<V> to) {
                    to.sendEach(q -> x);
                }
            }

            final class First extends Round<V> {
                @Override
                public void update(Mailbox<V> heard) {
                    x = heard.smallest(1);
                }

                @Override
                public boolean enough(Mailbox<V> heard) {
                    return heard.isMajority();
                }

                @Override
                public void send(Outbox<V> to) {
                    to.broadcast(x);
                }
            }

            @Override
            protected List<Round<?>> rounds() {
                return List.of(new First(), new Second());
            }

            @Override
            protected void init(V proposal) {
                x = proposal;
            }

            static final class Claims<V extends Comparable<V>> implements Specification<Vote<V>> {
                @Override
                public void specify(Spec<Vote<V>> spec) {
                    spec.assume(PerRound.noSplit());
                    spec.given("all are equal", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))));
                }
            }
        }
    }

    abstract static class Halves<V extends Comparable<V>> extends Base<V> {
        @Override
        boolean isQuorum(int count) {
            return 2 * count >= n();
        }
    }

    interface OtherThreshold {
        final class Vote<V extends Comparable<V>> extends Halves<V> {}
    }

    interface Fixed {
        @Revision(value = 1, compatibleFrom = 0)
        final class Vote<V extends Comparable<V>> extends Halves<V> {}
    }

    interface FixedAgain {
        @Revision(value = 2, compatibleFrom = 1)
        final class Vote<V extends Comparable<V>> extends Base<V> {}
    }

    interface Incompatible {
        @Revision(1)
        final class Vote<V extends Comparable<V>> extends Base<V> {}
    }

    interface FromTheFuture {
        @Revision(value = 1, compatibleFrom = 2)
        final class Vote<V extends Comparable<V>> extends Base<V> {}
    }

    interface OtherStart {
        final class Vote<V extends Comparable<V>> extends Base<V> {
            @Override
            protected void init(V input) {
                x = input;
                if (coin()) {
                    decide(input);
                }
            }
        }
    }

    abstract static class Stamped<V extends Comparable<V>> extends Base<V> {
        int ts;
    }

    interface OtherBase {
        final class Vote<V extends Comparable<V>> extends Stamped<V> {}
    }

    interface Counters {
        final class Vote<V extends Comparable<V>> extends Base<V> {
            int a;
            int b;
        }
    }

    interface Swapped {
        @Revision(value = 1, compatibleFrom = 0)
        final class Vote<V extends Comparable<V>> extends Base<V> {
            int b;
            int a;
        }
    }

    interface Retyped {
        @Revision(value = 1, compatibleFrom = 0)
        final class Vote<V extends Comparable<V>> extends Base<V> {
            int a;
            Integer b = 0;
        }
    }

    interface Renamed {
        final class Vote<V extends Comparable<V>> extends Base<V> {
            int a;
            int c;
        }
    }

    interface RenamedAndRevised {
        @Revision(value = 1, compatibleFrom = 0)
        final class Vote<V extends Comparable<V>> extends Base<V> {
            int a;
            int c;
        }
    }

    static final class WithParameters<V extends Comparable<V>> extends Base<V> {
        @Parameter("the quorum")
        final int q;

        @Parameter("unused")
        final int f;

        WithParameters(int q, int f) {
            this.q = q;
            this.f = f;
        }
    }

    /** Asks something outside its class files whether there is a quorum. */
    static class Asking extends Base<Integer> {
        @Override
        boolean isQuorum(int count) {
            return ORACLE.get().test(count);
        }
    }

    @Revision(value = 0, compareBehaviour = false)
    static final class NotRun extends Asking {}

    /** Decides whether another process has the same input, which may be of any type. */
    static final class Echo<V> extends DecidingProcess<V, Boolean> {
        Optional<V> x;

        @Override
        protected void init(V input) {
            x = Optional.ofNullable(input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Optional<V>>() {
                @Override
                public void send(Outbox<Optional<V>> out) {
                    out.broadcast(x);
                }

                @Override
                public void update(Mailbox<Optional<V>> in) {
                    decide(in.countOf(x) > 1);
                }
            });
        }
    }

    /** Waits in {@code init} until it is released. */
    static final class Hanging extends Base<Integer> {
        @Override
        protected void init(Integer input) {
            x = RELEASE.join();
        }
    }

    /** Sends lists and maps, which no state may hold; the order of these maps differs between JVMs. */
    static final class Listing extends DecidingProcess<Map<String, List<Integer>>, Integer> {
        int size;

        @Override
        protected void init(Map<String, List<Integer>> input) {
            size = input.values().stream().mapToInt(List::size).sum();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Map<String, List<Integer>>>() {
                @Override
                public void send(Outbox<Map<String, List<Integer>>> out) {
                    out.broadcast(Map.of("a", List.of(size), "b", List.of(), "c", List.of(1, 2)));
                }

                @Override
                public void update(Mailbox<Map<String, List<Integer>>> in) {
                    decide(in.size());
                }
            });
        }
    }
}
