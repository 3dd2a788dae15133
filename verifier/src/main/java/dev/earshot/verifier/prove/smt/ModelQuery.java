package dev.earshot.verifier.prove.smt;

import org.jspecify.annotations.NullMarked;

/**
 * What a search for a small model may try and spend: the sizes of the groups, the budget, the integers, and the use of the
 * model. A query is immutable. {@link Prover#query} gives the usual one, and {@link Prover#search} answers it.
 *
 * <p>For example, {@code prover.query("witness").among(3).integers(SMALL_FIRST).use(WITNESS)} asks for any structure of
 * three processes, and tries the integers near a guard against an overflow last.
 */
@NullMarked
public final class ModelQuery {
    /**
     * Which integers are tried. A <i>far bound</i> is a large constant that is only compared with, as in a guard against an
     * overflow. The integers near it make a search many times as costly.
     */
    public enum Integers {
        /** The small integers, and those near far bounds. */
        ALL,
        /** Those near far bounds only if the small ones give no model. */
        SMALL_FIRST,
        /** None near far bounds. A search that skips some gives up if it finds no model. */
        SMALL,
        /** As {@link #SMALL} if the sequent has collections, and otherwise as {@link #ALL}. */
        SMALL_WITH_COLLECTIONS,
        /** The sequent is read without its far bounds, so the search can finish. It gives up where there may be a model. */
        WITHOUT_BOUNDS
    }

    /** What the model is for. */
    public enum Use {
        /** A reader sees it, so it comes from the usual search and not from the quick one. */
        SHOWN,
        /** Nobody sees it, so the cheapest will do. */
        UNSEEN,
        /** As {@link #UNSEEN}, but larger formulas are written out, since a proof does not count without a witness. */
        WITNESS
    }

    /**
     * A search is <i>hard</i> if its quick first part has used up its share of the units.
     *
     * @param units for each group
     * @param retry for the second part of a hard search; with 0 there is none
     * @param afterHard for each group that is larger than a hard one; with 0 those are not searched
     */
    record Budget(long units, long retry, long afterHard) {}

    /** The sizes from the least to the most, inclusive. */
    record Sizes(int least, int most) {}

    /** A brief search gets this fraction of the units. */
    private static final int BRIEF = 10;

    final String name;
    final Sizes sizes;
    final Budget budget;
    final Integers integers;
    final Use use;
    final boolean hasProof;
    private final Settings settings;

    ModelQuery(String name, Settings settings) {
        this(name, settings, new Sizes(1, 1), uniform(settings.finite().perCheck()), Integers.ALL, Use.SHOWN, false);
    }

    private ModelQuery(
            String name, Settings settings, Sizes sizes, Budget budget, Integers integers, Use use, boolean hasProof) {
        this.name = name;
        this.settings = settings;
        this.sizes = sizes;
        this.budget = budget;
        this.integers = integers;
        this.use = use;
        this.hasProof = hasProof;
    }

    private static Budget uniform(long units) {
        return new Budget(units, units, units);
    }

    /** Searches the groups of exactly n processes. */
    public ModelQuery among(int n) {
        return with(new Sizes(n, n));
    }

    /** Searches the groups of the bounded check in turn, from this size on, until one has a model. */
    public ModelQuery amongCheckedGroups(int least) {
        return with(new Sizes(least, Prover.largestChecked(settings, least)));
    }

    /** Gives each search these units. */
    public ModelQuery units(long units) {
        return with(uniform(units));
    }

    /** Gives each search this fraction of the present units. */
    public ModelQuery fraction(int fraction) {
        return units(budget.units() / fraction);
    }

    /** Gives each search a tenth of the present units. */
    public ModelQuery brief() {
        return units(briefUnits());
    }

    /** Gives the second part of a hard search these units. */
    ModelQuery retry(long units) {
        return with(new Budget(budget.units(), units, budget.afterHard()));
    }

    /** Gives the second part of a hard search a tenth of the units. A hard search nearly always has nothing to find. */
    public ModelQuery briefRetry() {
        return retry(briefUnits());
    }

    /** Gives the groups after a hard one a tenth of the units, since the effort multiplies with each process. */
    public ModelQuery briefAfterHard() {
        return with(new Budget(budget.units(), budget.retry(), briefUnits()));
    }

    /** Searches no group after a hard one. */
    public ModelQuery noneAfterHard() {
        return with(new Budget(budget.units(), budget.retry(), 0));
    }

    public ModelQuery integers(Integers tried) {
        return new ModelQuery(name, settings, sizes, budget, tried, use, hasProof);
    }

    public ModelQuery use(Use wanted) {
        return new ModelQuery(name, settings, sizes, budget, integers, wanted, hasProof);
    }

    /** The sequent has a proof. Only a model with all integer keys that the sequent reads or writes may overrule that. */
    public ModelQuery againstProof() {
        return new ModelQuery(name, settings, sizes, budget, integers, use, true);
    }

    ModelQuery with(Sizes others) {
        return new ModelQuery(name, settings, others, budget, integers, use, hasProof);
    }

    private ModelQuery with(Budget other) {
        return new ModelQuery(name, settings, sizes, other, integers, use, hasProof);
    }

    private long briefUnits() {
        return Math.max(1, budget.units() / BRIEF);
    }
}
