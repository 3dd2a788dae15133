package dev.earshot.verifier.variation;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceSpecBuilder;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What becomes of some claims if less is assumed. Each trial is a whole verification in which one assumption is changed
 * and nothing is enforced.
 *
 * @param <P> the processes
 */
public final class Weakening<P extends RoundProcess<?, ?>> {
    /**
     * One verification.
     *
     * @param detail how far the finding reaches, or why nothing is known
     * @param run what refutes a claim, if anything does
     */
    public record Trial(Sweep.Finding finding, String detail, Optional<Trace> run) {
        static Trial of(Protocol<?> protocol, Set<String> claims, Verifier verifier) {
            Sweep.Point point = new Sweep<>(protocol, claims, verifier).forAllParameters();
            return new Trial(point.finding(), point.detail(), point.run());
        }

        boolean isProved() {
            return finding == Sweep.Finding.PROVED;
        }
    }

    /**
     * What is known of one assumption.
     *
     * @param without the trial in which it is dropped
     * @param weaker by name, the trials with a weaker predicate in its place; none if it can be dropped
     * @param weakest those of them that are proved while none below them is
     */
    public record Weakened(String assumption, Trial without, Map<String, Trial> weaker, List<String> weakest) {}

    private final Protocol<P> protocol;
    private final Set<String> claims;
    private final Verifier verifier;

    /**
     * @param claims the names of those that count; other invariants only serve the proofs
     * @throws IllegalArgumentException if there is none
     */
    public Weakening(Protocol<P> protocol, Set<String> claims, Verifier verifier) {
        if (claims.isEmpty()) {
            throw new IllegalArgumentException("a weakening of " + protocol.name() + " is asked about no claim");
        }
        this.protocol = protocol;
        this.claims = Set.copyOf(claims);
        this.verifier = verifier;
    }

    /** Each assumption in turn, while the others stay. */
    public List<Weakened> all() {
        List<Assumption<P>> assumptions = protocol.spec().assumptions();
        if (assumptions.isEmpty()) {
            return List.of();
        }
        // to drop an assumption would drop its refusal too
        Report stated = verifier.verify(protocol, claims);
        Optional<Trial> refused = stated.refusals().stream()
                .findFirst()
                .map(it -> "as stated it is refused: " + it.text())
                .or(() -> vacuous(stated).flatMap(any -> contradiction()))
                .map(why -> new Trial(Sweep.Finding.UNKNOWN, why, Optional.empty()));
        return assumptions.stream()
                .map(it -> refused.map(trial -> new Weakened(it.name(), trial, Map.of(), List.of()))
                        .orElseGet(() -> weakened(it)))
                .toList();
    }

    /** Asked without the claims, since invariants that contradict each other leave no heard-of sets either. */
    private Optional<String> contradiction() {
        List<String> kept = new ArrayList<>();
        protocol.spec().assumptions().forEach(it -> kept.add(it.name()));
        protocol.spec().constraints().forEach(it -> kept.add(it.name()));
        return vacuous(verifier.verify(protocol.withClaims(spec -> spec.include(protocol.spec(), kept::contains))))
                .map(name -> "the assumptions contradict each other: \"" + name
                        + "\" is false for every n allowed; fix that first");
    }

    /** The obligation that assumptions are possible, if it is proved that they are not. */
    private static Optional<String> vacuous(Report report) {
        return report.claims().stream()
                .filter(claim -> claim.kind().equals("assumption"))
                .flatMap(claim -> claim.obligations().stream())
                .filter(obligation -> obligation.verdict() instanceof Verdict.Vacuous)
                .map(Report.ObligationReport::name)
                .findFirst();
    }

    private Weakened weakened(Assumption<P> assumption) {
        Trial without = trial(assumption, Optional.empty());
        Map<String, Trial> weaker = new LinkedHashMap<>();
        List<String> weakest = without.isProved()
                ? List.of()
                : assumption
                        .named()
                        .map(named -> below(assumption, named, weaker))
                        .orElse(List.of());
        return new Weakened(assumption.name(), without, weaker, weakest);
    }

    /**
     * The weakest predicates below this one that are proved. Below one that a run breaks none is tried: it allows that
     * run too.
     */
    private List<String> below(Assumption<P> assumption, RoundPredicate<P> predicate, Map<String, Trial> tried) {
        List<String> weakest = new ArrayList<>();
        for (RoundPredicate<P> each : PerRound.weaker(predicate)) {
            Trial trial = tried.computeIfAbsent(each.name(), name -> trial(assumption, Optional.of(each)));
            List<String> lower = trial.run().isPresent() ? List.of() : below(assumption, each, tried);
            weakest.addAll(lower.isEmpty() && trial.isProved() ? List.of(each.name()) : lower);
        }
        return weakest.stream().distinct().toList();
    }

    private Trial trial(Assumption<P> assumption, Optional<RoundPredicate<P>> instead) {
        Protocol<P> changed;
        try {
            changed = changed(assumption, instead);
        } catch (ProtocolException nameInUse) {
            return new Trial(Sweep.Finding.UNKNOWN, nameInUse.getMessage(), Optional.empty());
        }
        return Trial.of(changed, claims, verifier);
    }

    /** The question is what the class could assume, so its engines would go by the changed assumptions too. */
    private Protocol<P> changed(Assumption<P> assumption, Optional<RoundPredicate<P>> instead) {
        List<String> dropped = new ArrayList<>(List.of(assumption.name()));
        protocol.spec().enforced().ifPresent(enforced -> dropped.add(enforced.name()));
        Protocol<P> changed = protocol.withOwnClaims(spec -> {
            spec.include(protocol.spec(), name -> !dropped.contains(name));
            instead.ifPresent(predicate -> assume(spec, predicate, assumption));
        });
        if (changed.isAltered() == protocol.isAltered()) {
            return changed;
        }
        // where nothing is assumed of altered messages there are none, which would be more than was assumed
        return changed.withOwnClaims(spec -> {
            spec.include(changed.spec(), name -> true);
            spec.assume(ValueFaults.atMostAltered(p -> p.n()));
        });
    }

    /** Assumes it where the other applies. Classes of rounds cannot say where, since the parts of a sequence may share them. */
    private void assume(Spec<P> spec, RoundPredicate<P> predicate, Assumption<P> other) {
        if (!other.rounds().contains(false)) {
            spec.assume(predicate);
            return;
        }
        String name = predicate.name() + " in place of " + other.name();
        new SequenceSpecBuilder<>(spec)
                .assume(
                        new Assumption<>(
                                name,
                                predicate.claim(),
                                Optional.of(predicate),
                                other.where(),
                                other.rounds(),
                                other.opening()),
                        true);
    }
}
