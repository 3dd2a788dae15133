package dev.earshot.verifier.explore.hearing;

import dev.earshot.specs.IntTerm;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundPredicate.HeardOfForm;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.ConditionFacts;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.state.BeyondLimits;
import dev.earshot.verifier.explore.state.LazyHearing;
import dev.earshot.verifier.explore.state.MaskSet;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.RoundNumbers;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.step.GlobalView;
import dev.earshot.verifier.explore.step.Pool;
import dev.earshot.verifier.explore.symmetry.ValueSymmetry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The heard-of assignments that conditions allow in a state, as few products of sets. One per thread.
 *
 * @param <P> the process
 */
public final class HeardOfAssignments<P extends RoundProcess<?, ?>> {
    /** The most evaluations of one condition in one state. */
    private static final int MOST_RUNS = 20_000_000;

    /** Four processes have so many assignments. Each further one takes a step for each pair of processes. */
    private static final int FEW_RUNS = 1 << 16;

    private static final int RUNS_UNTIL_CHECKED = 4096;
    /** So many listings cost about as much as the analysis that may spare the others. */
    private static final int LISTINGS_BEFORE_ANALYSIS = 200;

    private record Known<P>(Assumption<P> condition, int alive, OptionalInt number) {}

    /** All that a condition can see of a state if it reads no field. */
    private record Context(int round, int coordinator, int alive) {}

    private final int n;
    private final StateLayout layout;
    private final RoundNumbers rounds;
    private final Deadline deadline;
    private final int[] shifts;
    private final Pool<P> pool;
    private final GlobalView<P> before;
    private final List<Assumption<P>> conditions;
    private final LazyHearing lazy;
    private final ValueSymmetry<P> values;
    private final Map<Long, MaskSet> sets = new HashMap<>();
    /** The products of conditions that look at the processes alive at most. */
    private final Map<Known<P>, List<Product>> fixed = new HashMap<>();

    /** The products of conditions that read no field. */
    private final Map<Assumption<P>, Map<Context, List<Product>>> byContext = new IdentityHashMap<>();
    /** Null where conditions may have side effects. */
    private final ConditionFacts facts;

    private int listings;
    private final List<Product> everything;
    private final Protocol<P> protocol;
    /** By condition, whether it looks at heard-of sets, at who is alive, and at constants of the algorithm only. */
    private final Map<Assumption<P>, Boolean> settled = new HashMap<>();

    public HeardOfAssignments(SearchSpace<P> plan, List<Assumption<P>> conditions) {
        this.n = plan.setup().n();
        this.layout = plan.layout();
        this.rounds = plan.rounds();
        this.deadline = plan.deadline();
        this.shifts = plan.shifts();
        this.pool = new Pool<>(plan);
        this.before = pool.snapshot();
        this.conditions = conditions;
        this.protocol = plan.setup().protocol();
        this.lazy = new LazyHearing(n);
        this.facts = plan.remembersClaims() ? plan.conditions() : null;
        this.listings = plan.isLarge() ? LISTINGS_BEFORE_ANALYSIS : 0;
        this.values = plan.permutesValues() ? ValueSymmetry.of(plan, plan.layout()) : null;
        this.everything = List.of(
                protocol.isAltered() ? Product.trusting(new MaskSet[n], 0) : new Product(new MaskSet[n], false));
        for (Assumption<P> condition : conditions) {
            if (isAboutAltered(condition) && !protocol.isAltered()) {
                throw new ProtocolException("condition \"" + condition.name() + "\" at " + condition.where()
                        + " needs an assumption on how messages may be altered; assume a predicate of ValueFaults");
            }
        }
        if (plan.permutesNames()
                && !conditions.stream().allMatch(it -> isSettled(it) || isNameless(it, plan.conditions()))) {
            throw Refinement.valuesApart("an assumption or a condition of good phases");
        }
        if (!conditions.isEmpty() && n > MaskSet.LARGEST_N) {
            throw new BeyondLimits("n = " + n + " with an assumption; at most " + MaskSet.LARGEST_N + " processes");
        }
    }

    /** The products that together are the allowed assignments; they may overlap. Empty if there is none. */
    public List<Product> of(int[] state) {
        List<Product> products = everything;
        for (Assumption<P> condition : conditions) {
            if (condition.appliesIn(state[StateLayout.ROUND])) {
                products = both(products, of(condition, state));
            }
        }
        return products;
    }

    /** The approximate size of the process objects in bytes. */
    public long bytes() {
        return pool.bytes();
    }

    private List<Product> of(Assumption<P> condition, int[] state) {
        if (!dependsOnAliveOnly(condition)) {
            List<Product> products = listed(condition, state);
            for (int k = 1; k < shifts.length; k++) {
                int[] later = state.clone();
                later[StateLayout.ROUND] += shifts[k];
                if (!products.equals(listed(condition, later))) {
                    throw dependsOnRound(condition);
                }
            }
            return products;
        }
        OptionalInt number = number(condition, state);
        for (int k = 1; k < shifts.length && !isSettled(condition); k++) {
            int[] later = state.clone();
            later[StateLayout.ROUND] += shifts[k];
            if (!Objects.equals(number, number(condition, later))) {
                throw dependsOnRound(condition);
            }
        }
        if (number == null) {
            return listed(condition, state);
        }
        Known<P> key = new Known<>(condition, layout.aliveOf(state), number);
        List<Product> known = fixed.get(key);
        if (known == null) {
            known = ofForm(condition, state);
            fixed.put(key, known);
        }
        return known;
    }

    private static <P> HeardOfForm<P> form(Assumption<P> condition) {
        return condition.named().map(PerRound::knownForm).orElseGet(HeardOfForm::any);
    }

    private boolean dependsOnAliveOnly(Assumption<P> condition) {
        return form(condition).dependsOn() != HeardOfForm.DependsOn.STATE;
    }

    private static Refinement dependsOnRound(Assumption<?> condition) {
        return new Refinement(
                Refinement.What.ROUND_NUMBER, "\"" + condition.name() + "\" depends on the number of the round");
    }

    /** Whether no renaming of processes or values, and no later round, changes what the condition allows. */
    private boolean isSettled(Assumption<P> condition) {
        return settled.computeIfAbsent(
                condition, it -> form(it).dependsOn() != HeardOfForm.DependsOn.POSITIONS && ignoresFields(it));
    }

    private boolean isNameless(Assumption<P> condition, ConditionFacts reads) {
        return form(condition).dependsOn() != HeardOfForm.DependsOn.POSITIONS
                && !reads.of(condition.claim()).numbers();
    }

    /** Whether states that differ only in the fields of processes allow the same assignments. */
    public boolean ignoresFields() {
        return conditions.stream().allMatch(this::ignoresFields);
    }

    private boolean ignoresFields(Assumption<P> condition) {
        return dependsOnAliveOnly(condition)
                && form(condition)
                        .number()
                        .map(number -> CodeFacts.isConstant(protocol, number))
                        .orElse(true);
    }

    /** The number that the condition reads from the processes; empty if it reads none, null if they differ in it. */
    private OptionalInt number(Assumption<P> condition, int[] state) {
        Optional<IntTerm<P>> term = form(condition).number();
        if (term.isEmpty()) {
            return OptionalInt.empty();
        }
        fill(state);
        try {
            int first = term.get().of(before.processes[0]);
            for (P process : before.processes) {
                if (term.get().of(process) != first) {
                    return null;
                }
            }
            checkAsked();
            return OptionalInt.of(first);
        } catch (Refinement | ProtocolException e) {
            throw e;
        } catch (Throwable e) {
            throw threw(condition, state, e);
        }
    }

    private ProtocolException threw(Assumption<P> condition, int[] state, Throwable thrown) {
        Thrown.refuseOfMachine(thrown);
        checkAsked();
        return new ProtocolException(
                "assumption \"" + condition.name() + "\" at " + condition.where() + " threw "
                        + thrown.getClass().getSimpleName() + " at the start of round " + (state[StateLayout.ROUND] + 1)
                        + ": "
                        + thrown.getMessage(),
                thrown);
    }

    private List<Product> ofForm(Assumption<P> condition, int[] state) {
        boolean aboutAltered = isAboutAltered(condition);
        FormProducts products = new FormProducts(n, condition, form(condition), aboutAltered, (heard, altered) -> {
            before.altered = aboutAltered ? altered : null;
            try {
                return holdsOf(condition, state, heard);
            } finally {
                before.altered = null;
            }
        });
        return products.tried(
                switch (form(condition).shape()) {
                    case EACH_BY_SIZE -> products.bySize();
                    case UNIFORM -> products.uniform();
                    case MEETING -> List.of(new Product(new MaskSet[n], true));
                    case KERNEL -> products.kernels((1 << n) - 1, (1 << n) - 1);
                    case KERNEL_ALIVE -> products.kernels(alive(state), (1 << n) - 1);
                    case ONLY_ALIVE -> products.kernels(alive(state), alive(state));
                    case LIARS -> products.liars();
                    case ANY -> listed(condition, state);
                });
    }

    private static boolean isAboutAltered(Assumption<?> condition) {
        return condition.named().filter(RoundPredicate::isAboutAltered).isPresent();
    }

    private int alive(int[] state) {
        if (layout.alive() < 0) {
            throw new Refinement(Refinement.What.ALIVE, "an assumption asks who is alive");
        }
        return layout.aliveOf(state);
    }

    /** Whether the condition holds of these heard-of sets. */
    boolean holdsOf(Assumption<P> condition, int[] state, int[] heard) {
        fill(state);
        before.hearing = GlobalView.Hearing.KNOWN;
        System.arraycopy(heard, 0, before.heardOf, 0, n);
        return run(condition, state);
    }

    private void fill(int[] state) {
        int round = state[StateLayout.ROUND];
        pool.coordinated(rounds.phase(round), layout.coordinatorOf(state), -1);
        pool.fill(before, round, layout.aliveOf(state), state, layout.locals());
    }

    private void checkAsked() {
        before.checkAsked();
        pool.checkAsked();
    }

    private boolean run(Assumption<P> condition, int[] state) {
        try {
            boolean holds = condition.claim().holds(before);
            checkAsked();
            return holds;
        } catch (Refinement | ProtocolException e) {
            throw e;
        } catch (Throwable e) {
            throw threw(condition, state, e);
        }
    }

    /** Lists what the condition accepts; once for all states that it cannot tell apart. */
    private List<Product> listed(Assumption<P> condition, int[] state) {
        if (facts == null
                || listings < LISTINGS_BEFORE_ANALYSIS
                || !facts.of(condition.claim()).fields().isEmpty()) {
            listings = Math.min(listings + 1, LISTINGS_BEFORE_ANALYSIS);
            return listedByRunning(condition, state);
        }
        return byContext
                .computeIfAbsent(condition, it -> new HashMap<>())
                .computeIfAbsent(
                        new Context(state[StateLayout.ROUND], layout.coordinatorOf(state), layout.aliveOf(state)),
                        it -> listedByRunning(condition, state));
    }

    private List<Product> listedByRunning(Assumption<P> condition, int[] state) {
        fill(state);
        before.lazily = lazy;
        before.hearing = GlobalView.Hearing.LAZY;
        LinkedHashSet<List<MaskSet>> products = new LinkedHashSet<>();
        lazy.start();
        int runs = 0;
        do {
            if (run(condition, state)) {
                List<MaskSet> product = new ArrayList<>();
                for (int p = 0; p < n; p++) {
                    int of = p;
                    product.add(sets.computeIfAbsent(lazy.key(p), key -> lazy.agreeing(of)));
                }
                products.add(product);
            }
            if (++runs % RUNS_UNTIL_CHECKED == 0) {
                deadline.spend((long) RUNS_UNTIL_CHECKED * (runs > FEW_RUNS ? n * n : 1));
            }
            if (runs > MOST_RUNS) {
                throw new BeyondLimits("assumption \"" + condition.name() + "\" at " + condition.where()
                        + " has more than " + MOST_RUNS + " cases among " + n + " processes");
            }
        } while (lazy.advance());
        List<List<MaskSet>> merged = new ArrayList<>(products);
        for (int p = 0; p < n; p++) {
            merged = merged(merged, p);
        }
        return merged.stream()
                .map(product -> new Product(product.toArray(MaskSet[]::new), false))
                .map(Product::simplified)
                .toList();
    }

    /** Joins products that differ in the sets of one process only. */
    private static List<List<MaskSet>> merged(List<List<MaskSet>> products, int p) {
        Map<List<MaskSet>, MaskSet> byOthers = new LinkedHashMap<>();
        for (List<MaskSet> product : products) {
            List<MaskSet> others = new ArrayList<>(product);
            MaskSet mine = others.set(p, null);
            byOthers.merge(others, mine, MaskSet::or);
        }
        List<List<MaskSet>> joined = new ArrayList<>();
        byOthers.forEach((others, mine) -> {
            others.set(p, mine);
            joined.add(others);
        });
        return joined;
    }

    private List<Product> both(List<Product> left, List<Product> right) {
        if (left == everything && !protocol.isAltered()) {
            return right;
        }
        List<Product> products = new ArrayList<>();
        for (Product one : left) {
            for (Product other : right) {
                MaskSet[] allowed = new MaskSet[n];
                boolean possible = true;
                for (int p = 0; p < n; p++) {
                    MaskSet mine = one.allowed()[p];
                    MaskSet theirs = other.allowed()[p];
                    allowed[p] = mine == null ? theirs : theirs == null ? mine : mine.and(theirs);
                    possible &= allowed[p] == null || !allowed[p].isEmpty();
                }
                if (possible) {
                    products.add(new Product(
                            allowed,
                            one.meeting() || other.meeting(),
                            fewer(one.altered(), other.altered()),
                            one.honest() | other.honest()));
                }
            }
        }
        return products;
    }

    /** The smaller numbers; a condition that says nothing of altered messages has none. */
    private static int[] fewer(int[] one, int[] other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        int[] fewer = new int[one.length];
        Arrays.setAll(fewer, size -> Math.min(one[size], other[size]));
        return fewer;
    }

    /** Tests whether the conditions tell values apart in the state, of which the products are given. */
    public void tryValues(int[] state, List<Product> products) {
        if (values == null || conditions.stream().allMatch(this::isSettled)) {
            return;
        }
        int[] permuted = new int[state.length];
        for (int k = 0; k < values.size(); k++) {
            values.permute(state, k, permuted);
            if (!of(permuted).equals(products)) {
                throw Refinement.valuesApart("an assumption or a condition of good phases");
            }
        }
    }

    /**
     * Refuses conditions that are not known to be symmetric in the processes.
     *
     * @param named whether code can name a process by its number
     */
    public void refuseUnlike(boolean named) {
        for (Assumption<P> condition : conditions) {
            if (named && !isSettled(condition)) {
                throw new Refinement(
                        Refinement.What.NO_SYMMETRY,
                        "assumption \"" + condition.name() + "\" may not treat all processes alike");
            }
        }
    }
}
