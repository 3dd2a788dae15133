package dev.earshot.specs.loading;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.loading.CodeComparison.NamedCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the claims of one run of {@code specify} that another run lacks. A claim is there if its name is: two claims of one
 * name cannot be stated together, so the other one is an alternative, and not a forgotten addition. It is also there if it
 * is stated under another name, with {@linkplain CodeComparison the same code and values}.
 */
@NullMarked
final class ClaimComparison {
    private ClaimComparison() {}

    /**
     * The names of the offered claims and terminations that are not among the stated ones.
     *
     * @param restated what the chosen specification states with the classes of the offered claims, which are copies
     */
    static Stream<String> missing(Spec<?> offered, Spec<?> stated, Supplier<Spec<?>> restated) {
        Set<String> names = Stream.concat(
                        stated.claims().stream().map(Claim::name),
                        stated.terminations().stream().map(GoodPhases::name))
                .collect(Collectors.toSet());
        Stream<String> claims = offered.claims().stream()
                .filter(claim -> !names.contains(claim.name()))
                .filter(claim -> restated.get().claims().stream()
                        .noneMatch(it -> names.contains(it.name()) && covers(it, claim)))
                .map(Claim::name);
        Stream<String> terminations = offered.terminations().stream()
                .filter(phases -> !names.contains(phases.name()))
                .filter(phases -> restated.get().terminations().stream()
                        .noneMatch(it -> names.contains(it.name()) && covers(it, phases)))
                .map(GoodPhases::name);
        return Stream.concat(claims, terminations);
    }

    private static boolean covers(Claim<?> stated, Claim<?> offered) {
        boolean isAsStrong = stated.kind() == offered.kind()
                || (stated.kind() == Claim.Kind.INVARIANT && offered.kind() == Claim.Kind.PROPERTY);
        boolean isCheckedAsOften = stated.after().isEmpty()
                || (!offered.after().isEmpty() && stated.after().containsAll(offered.after()));
        return isAsStrong && isCheckedAsOften && CodeComparison.areSame(codeOf(stated), codeOf(offered));
    }

    private static boolean covers(GoodPhases<?> stated, GoodPhases<?> offered) {
        try {
            return CodeComparison.areSame(codeOf(stated), codeOf(offered));
        } catch (ProtocolException hasNoGoal) {
            return false;
        }
    }

    private static NamedCode codeOf(Claim<?> claim) {
        return new NamedCode(
                claim.name(),
                claim instanceof Claim.OfPair<?> pair ? pair.claim() : ((Claim.OfState<?>) claim).claim());
    }

    /** The start, the conditions of each round, and the goal. The caller may add claims on the way, so those do not count. */
    private static NamedCode codeOf(GoodPhases<?> phases) {
        List<Object> code = new ArrayList<>();
        phases.start().ifPresent(start -> code.add(start.claim()));
        List<? extends GoodPhases.Link<?>> rounds = phases.links();
        for (GoodPhases.Link<?> round : rounds) {
            code.add(round.conditions().stream().map(Spec.Assumption::claim).toList());
        }
        code.add(rounds.get(rounds.size() - 1).claim());
        return new NamedCode(phases.name(), code);
    }
}
