package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Enforced;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What is validated on its own: a round with {@code init}, or one statement of the specification.
 *
 * @param name that of the round or the statement
 * @param round the place of the round in the phase; empty for a statement
 * @param read the system as the code says it, with no other statement
 * @param proved that system in the form that is proved
 */
@NullMarked
public record ValidationUnit(String name, OptionalInt round, RoundSystem read, RoundSystem proved) {
    /** All parts of a system: the rounds, then the statements. */
    public static List<ValidationUnit> of(RoundSystem read, RoundSystem proved) {
        List<ValidationUnit> parts = new ArrayList<>();
        read.rounds()
                .forEach(round -> parts.add(new ValidationUnit(
                        round.name(),
                        OptionalInt.of(round.index()),
                        stating(read, Optional.empty()),
                        stating(proved, Optional.empty()))));
        Stream.of(
                        read.constraints().stream().map(GuidedClaim::name),
                        read.assumptions().stream().map(GuidedClaim::name),
                        read.claims().stream().map(GuidedClaim::name),
                        read.terminations().stream().map(GoodRoundChain::name),
                        read.enforced().stream().map(Enforced::name))
                .flatMap(names -> names)
                .forEach(name -> parts.add(new ValidationUnit(
                        name,
                        OptionalInt.empty(),
                        stating(read, Optional.of(name)),
                        stating(proved, Optional.of(name)))));
        return parts;
    }

    /** The system with its constraints and assumptions, and nothing to be proved. */
    static RoundSystem withoutClaims(RoundSystem system) {
        return system.unguided().withClaims(Set.of()).withInvariants(Set.of());
    }

    private static RoundSystem stating(RoundSystem system, Optional<String> name) {
        return new RoundSystem(
                system.name(),
                system.variables(),
                system.parameters(),
                named(system.constraints(), name),
                system.initial(),
                system.rounds(),
                system.presence(),
                named(system.assumptions(), name),
                system.enforced().filter(it -> name.equals(Optional.of(it.name()))),
                named(system.claims(), name),
                system.terminations().stream()
                        .filter(it -> name.equals(Optional.of(it.name())))
                        .toList(),
                system.sequencing(),
                system.counters());
    }

    private static List<GuidedClaim> named(List<GuidedClaim> all, Optional<String> name) {
        return all.stream().filter(it -> name.equals(Optional.of(it.name()))).toList();
    }

    /** All of the two forms that the validation of this part looks at. */
    public List<Object> formulas() {
        return List.of(formulas(read), formulas(proved));
    }

    private List<Object> formulas(RoundSystem form) {
        return List.of(
                form.places(),
                form.variables(),
                form.parameters(),
                form.presence(),
                form.initial(),
                form.rounds().stream()
                        .map(each -> each.arrival().map(Arrival::layout))
                        .toList(),
                round.stream().mapToObj(form.rounds()::get).toList(),
                form.constraints(),
                form.assumptions(),
                form.enforced(),
                form.claims(),
                form.terminations());
    }

    /** The terms of the part as read. Those of {@code init} count with the first round. */
    List<Root> roots() {
        return Root.of(read, round);
    }
}
