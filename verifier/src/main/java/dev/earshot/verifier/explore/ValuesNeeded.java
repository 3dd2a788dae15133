package dev.earshot.verifier.explore;

import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Inputs;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.explore.independence.CodeFacts;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * How many input values the claims call for: two, or k + 1 where one compares {@code distinct} with k &lt; n. With fewer,
 * such a claim holds of any algorithm that only passes inputs on.
 *
 * <p>In the states of a few random runs each claim is told other numbers of values, to find where it changes its answer.
 * That only chooses a default and a note, and decides no verdict.
 */
public final class ValuesNeeded {
    private static final int USUAL = 2;
    /** The runs that are looked at have about so many processes together. */
    private static final int PROCESSES = 80;
    /** Records multiply the values of their components; the default stops at so many inputs. */
    private static final int MOST_INPUTS = 100;

    /** Up to this number each is tried, since a claim may be false of one number only. */
    private static final int ONE_BY_ONE = 8;

    private final Inputs inputs;
    private final int n;
    private final int needed;

    private ValuesNeeded(Inputs inputs, int n, int needed) {
        this.inputs = inputs;
        this.n = n;
        this.needed = needed;
    }

    /**
     * For a group of n processes.
     *
     * @param claims the names of the claims that count; all if empty
     */
    public static ValuesNeeded of(Protocol<?> protocol, int n, Set<String> claims) {
        return new ValuesNeeded(protocol.inputs(), n, needed(protocol, n, claims));
    }

    /** The number to use where none is asked for. */
    public int usual() {
        int values = USUAL;
        int most = Math.max(MOST_INPUTS, needed);
        while (values < needed && size(values) <= most && size(values + 1) > size(values) && size(values + 1) <= most) {
            values++;
        }
        return values;
    }

    /** Says that so many values are too few; empty if they are not, or the type of inputs has no more than with two. */
    public Optional<String> note(int values) {
        if (needed <= USUAL || size(USUAL) <= MOST_INPUTS && size(2 * USUAL) <= size(USUAL)) {
            return Optional.empty();
        }
        String asked = "a claim asks whether there are " + needed + " different values, which ";
        if (values < needed) {
            return Optional.of(asked + values + " inputs may make trivial; try --values " + needed);
        }
        return size(values) < needed
                ? Optional.of(asked + "the " + size(values) + " inputs that can be made up may make trivial")
                : Optional.empty();
    }

    /** How many inputs are made of so many values; none if a constructor rejects all. */
    private int size(int values) {
        try {
            return inputs.domain(values, n).size();
        } catch (IllegalArgumentException e) {
            return 0;
        }
    }

    private static <P extends RoundProcess<?, ?>> int needed(Protocol<P> protocol, int n, Set<String> names) {
        List<Object> claims = new ArrayList<>();
        for (Claim<P> claim : protocol.spec().claims()) {
            if (names.isEmpty() || names.contains(claim.name())) {
                claims.add(claim instanceof Claim.OfState<P> state ? state.claim() : ((Claim.OfPair<P>) claim).claim());
            }
        }
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            if (names.isEmpty() || names.contains(phases.name())) {
                phases.links().forEach(link -> claims.add(link.claim()));
            }
        }
        if (n <= USUAL || !CodeFacts.countsValues(protocol, claims)) {
            return USUAL;
        }
        Map<Object, Integer> least = new HashMap<>();
        try {
            Sampler.of(protocol, n)
                    .withoutTelling()
                    .runs(Math.max(1, PROCESSES / n))
                    .sample(
                            done -> true,
                            run -> claims.forEach(claim ->
                                    turning(claim, run).ifPresent(values -> least.merge(claim, values, Math::min))));
        } catch (ProtocolException | IllegalArgumentException e) {
            // the search meets the same, and reports it
        }
        return least.values().stream().reduce(USUAL, Math::max);
    }

    /** A number of values for which the claim says another thing than for one less. Large ones are bisected. */
    private static OptionalInt turning(Object claim, Lockstep<?> run) {
        Optional<Boolean> usual = answer(claim, run, USUAL);
        int low = Math.min(run.n(), ONE_BY_ONE);
        int high = run.n();
        for (int values = USUAL + 1; values <= low; values++) {
            if (!usual.equals(answer(claim, run, values))) {
                return OptionalInt.of(values);
            }
        }
        if (usual.equals(answer(claim, run, high))) {
            return OptionalInt.empty();
        }
        while (high - low > 1) {
            int middle = (low + high) / 2;
            if (usual.equals(answer(claim, run, middle))) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return OptionalInt.of(high);
    }

    /** Empty if the claim throws. */
    @SuppressWarnings("unchecked")
    private static <P extends RoundProcess<?, ?>> Optional<Boolean> answer(Object claim, Lockstep<P> run, int values) {
        try {
            return Optional.of(
                    claim instanceof PairClaim<?> pair
                            ? ((PairClaim<P>) pair).holds(run.initial(), counting(run.now(), values))
                            : ((StateClaim<P>) claim).holds(counting(run.now(), values)));
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return Optional.empty();
        }
    }

    @SuppressWarnings("unchecked")
    private static <P> Global<P> counting(Global<P> state, int values) {
        return (Global<P>) Proxy.newProxyInstance(
                Global.class.getClassLoader(),
                new Class<?>[] {Global.class},
                (proxy, method, arguments) ->
                        method.getName().equals("distinct") ? values : method.invoke(state, arguments));
    }
}
