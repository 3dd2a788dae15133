package dev.earshot.specs;

/**
 * The claims that consensus algorithms share.
 *
 * <p>The decision of a process is its output. The claims refer to that output and not to internal fields, because the
 * output is what users of an algorithm see.
 */
public final class Consensus {
    private Consensus() {}

    /**
     * Claims consensus on the initial values: validity, agreement and irrevocability. Validity is inductive together
     * with the other invariants. It also requires that every value a process holds is an input, which explains why the
     * decision is one. If your algorithm holds other values, state the claims one by one.
     *
     * @param value the current value of a process; after {@code init} it must be the input, and so not null
     */
    public static <P extends RoundProcess<?, ?>> void claim(Spec<P> spec, Term<P, ?> value) {
        spec.invariant(
                "values are inputs",
                (init, now) -> now.forAll(p -> init.exists(q -> value.of(q).equals(value.of(p)))));
        spec.invariant("validity", validity(value));
        spec.property("agreement", agreement());
        spec.step("irrevocability", irrevocability());
    }

    /** No two processes decide differently. */
    public static <P extends RoundProcess<?, ?>> StateClaim<P> agreement() {
        return new Agreement<>();
    }

    /** At most k different values are decided, {@code k >= 1}; also called k-agreement. */
    public static <P extends RoundProcess<?, ?>> StateClaim<P> atMost(int k) {
        return g -> g.distinct(p -> p.output()) <= k;
    }

    /** At most k different values are decided, where k is a parameter. */
    public static <P extends RoundProcess<?, ?>> StateClaim<P> atMost(IntTerm<P> k) {
        return g -> g.forAll(p -> g.distinct(q -> q.output()) <= k.of(p));
    }

    /** A class of its own, so that {@link Spec#agreesOnOutput} knows it. */
    static final class Agreement<P extends RoundProcess<?, ?>> implements StateClaim<P> {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean holds(Global<P> g) {
            return g.forAll(p -> g.forAll(q -> p.output().isEmpty()
                    || q.output().isEmpty()
                    || p.output().get().equals(q.output().get())));
        }
    }

    /** Every decision is the initial value of some process; also called integrity. */
    public static <P extends RoundProcess<?, ?>> PairClaim<P> validity(Term<P, ?> value) {
        return (init, now) -> now.forAll(p -> p.output().isEmpty()
                || init.exists(q -> value.of(q).equals(p.output().get())));
    }

    /** If all start with one value, no other is decided; also called weak validity. */
    public static <P extends RoundProcess<?, ?>> PairClaim<P> unanimity(Term<P, ?> value) {
        return (init, now) -> now.forAll(p -> p.output().isEmpty()
                || init.exists(q -> value.of(q).equals(p.output().get()))
                || init.exists(q -> init.exists(r -> !value.of(q).equals(value.of(r)))));
    }

    /** A process that has decided never changes or withdraws its decision. */
    public static <P extends RoundProcess<?, ?>> PairClaim<P> irrevocability() {
        return new Irrevocability<>();
    }

    /** A class of its own, so that {@link Spec#agreesOnOutput} knows it. */
    static final class Irrevocability<P extends RoundProcess<?, ?>> implements PairClaim<P> {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean holds(Global<P> before, Global<P> after) {
            return before.forAll(p -> p.output().isEmpty()
                    || after.at(p).output().isPresent()
                            && after.at(p).output().get().equals(p.output().get()));
        }
    }

    /** Some processes have decided, and others have not. */
    public static <P extends RoundProcess<?, ?>> StateClaim<P> someDecided() {
        return g -> g.exists(p -> p.output().isPresent())
                && g.exists(p -> p.output().isEmpty());
    }

    /** Every process has decided. */
    public static <P extends RoundProcess<?, ?>> StateClaim<P> allDecided() {
        return g -> g.forAll(p -> p.output().isPresent());
    }
}
