package dev.earshot.verifier.pipeline.verdicts;

import static dev.earshot.verifier.pipeline.verdicts.ClaimNames.claimsWith;
import static dev.earshot.verifier.pipeline.verdicts.ClaimNames.names;

import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.verifier.ConsensusClaims;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.results.ClaimsOnOutputs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The stated claims without which a proof about states says nothing about results. A claim rests on them as it does on
 * an invariant: they are verified with it, and it is not proved unless they are.
 *
 * <ul>
 *   <li>A claim that compares outputs rests on irrevocability. Results are first outputs, and p0 may withdraw its 0
 *       before p1 puts out 1.
 *   <li>A claim that is proved of told results rests on agreement and irrevocability, since that proof has a single
 *       teller.
 * </ul>
 *
 * <p>Where the author has not stated irrevocability, {@link ResultVerdicts} proves it.
 */
@NullMarked
public final class ResultPremises {
    private final Protocol<?> protocol;
    private final Telling<?> telling;

    /** The claims that are agreement or irrevocability in the words of {@code Consensus}. */
    private final List<? extends Claim<?>> ofConsensus;

    private final Optional<ClaimsOnOutputs> onOutputs;

    /** @param onOutputs empty if the output cannot be read */
    ResultPremises(Protocol<?> protocol, Optional<ClaimsOnOutputs> onOutputs) {
        this.protocol = protocol;
        this.telling = protocol.telling();
        this.ofConsensus = protocol.spec().claims().stream()
                .filter(claim -> claim.kind() != Claim.Kind.REACHABLE && ConsensusClaims.justifiesTelling(claim))
                .toList();
        this.onOutputs = onOutputs;
    }

    /** The claims that were asked for, and their premises. The invariants are verified too, so they count as asked for. */
    Set<String> addedTo(Set<String> asked, RoundSystem system) {
        RoundSystem selected = system.withClaims(asked);
        Set<String> verified = Stream.concat(
                        selected.claims().stream().map(GuidedClaim::name),
                        selected.terminations().stream().map(GoodRoundChain::name))
                .collect(Collectors.toSet());
        List<String> irrevocability = missingIrrevocability(verified);
        List<String> premises = verified.stream()
                .flatMap(claim -> missing(claim, verified, irrevocability).stream())
                .toList();
        Set<String> more = new HashSet<>(asked);
        return more.addAll(premises) ? addedTo(more, system) : asked;
    }

    /**
     * The verdicts, in which a claim with an unproved premise is only proved given that.
     *
     * @param leftOut the verdicts on false invariants and lemmas, which the others do not include
     */
    ProvisionalVerdicts appliedTo(ProvisionalVerdicts lockstep, List<ClaimReport> leftOut) {
        List<ClaimReport> all =
                Stream.concat(leftOut.stream(), lockstep.claims().stream()).toList();
        Set<String> proved = claimsWith(all, ProofGate::saysProved);
        if (proved.isEmpty()) {
            return lockstep;
        }
        Set<String> broken = claimsWith(all, ResultPremises::isBroken);
        List<String> irrevocability = missingIrrevocability(proved);

        List<ClaimReport> claims = new ArrayList<>();
        Set<String> unexamined = new HashSet<>(lockstep.unexamined());
        for (ClaimReport claim : lockstep.claims()) {
            List<String> missing =
                    proved.contains(claim.name()) ? missing(claim.name(), proved, irrevocability) : List.of();
            boolean isBroken = missing.stream().anyMatch(broken::contains);
            Optional<ClaimReport> waiting = all.stream()
                    .filter(it ->
                            missing.contains(it.name()) && lockstep.unexamined().contains(it.name()))
                    .findFirst();
            if (missing.isEmpty()) {
                claims.add(claim);
            } else if (waiting.isPresent() && !isBroken) {
                unexamined.add(claim.name());
                claims.add(with(claim, waiting.get().verdict()));
            } else {
                claims.add(with(claim, given(claim.verdict(), missing, isBroken)));
            }
        }
        return lockstep.with(claims, unexamined);
    }

    private static boolean isBroken(Verdict verdict) {
        return verdict instanceof Verdict.Refuted || (verdict instanceof Verdict.Given given && given.broken());
    }

    private static Verdict given(Verdict lockstep, List<String> missing, boolean isBroken) {
        Set<String> premises =
                new LinkedHashSet<>(lockstep instanceof Verdict.Given given ? given.claims() : List.of());
        premises.addAll(missing);
        return new Verdict.Given(List.copyOf(premises), isBroken);
    }

    static ClaimReport with(ClaimReport claim, Verdict verdict) {
        return new ClaimReport(claim.name(), claim.kind(), claim.where(), verdict, claim.scope(), claim.obligations());
    }

    /**
     * The premises of the claim that are not among the known ones.
     *
     * @param irrevocability those of them that state irrevocability
     */
    private List<String> missing(String claim, Set<String> known, List<String> irrevocability) {
        List<String> ofTelling = names(ofConsensus, it -> !known.contains(it.name()));
        Set<String> missing = new LinkedHashSet<>();
        if (!ofTelling.isEmpty() && mustHoldIfTold(claim)) {
            missing.addAll(ofTelling);
        }
        if (!irrevocability.isEmpty()
                && !protocol.spec().allowsChangingOutputs()
                && comparesOutputs(protocol, onOutputs, claim)) {
            missing.addAll(irrevocability);
        }
        return List.copyOf(missing);
    }

    private boolean mustHoldIfTold(String name) {
        return onOutputs.filter(it -> it.seesToldResults(name)).isPresent()
                && telling.claims().stream()
                        .anyMatch(claim -> claim.name().equals(name) && !ToldResults.isUnaffected(claim))
                && telling.mayHappen();
    }

    /** A claim may compare outputs by way of something else, as "every output is the coordinator's value" does. */
    public static boolean comparesOutputs(Protocol<?> protocol, Optional<ClaimsOnOutputs> onOutputs, String name) {
        return names(
                                protocol.spec().claims(),
                                it -> it.kind() != Claim.Kind.REACHABLE && ConsensusClaims.isAgreement(it))
                        .contains(name)
                || onOutputs
                        .filter(it -> it.comparing().contains(name)
                                || (it.all().stream()
                                                .anyMatch(claim -> claim.name().equals(name))
                                        && it.implyAgreement(name::equals)))
                        .isPresent();
    }

    /** The claims beyond the known ones by which the author states that outputs do not change. */
    private List<String> missingIrrevocability(Set<String> known) {
        List<String> missing =
                names(ofConsensus, it -> ConsensusClaims.isIrrevocability(it) && !known.contains(it.name()));
        return missing.isEmpty()
                ? onOutputs.map(it -> missingInOtherWords(it, known)).orElse(List.of())
                : missing;
    }

    /** Step claims that imply irrevocability together with the known ones, of which none can be spared. */
    private static List<String> missingInOtherWords(ClaimsOnOutputs onOutputs, Set<String> known) {
        List<String> needed = onOutputs.all().stream()
                .filter(claim -> claim.kind() == GuidedClaim.Kind.STEP && !known.contains(claim.name()))
                .map(GuidedClaim::name)
                .collect(Collectors.toCollection(ArrayList::new));
        Predicate<String> isTaken = name -> known.contains(name) || needed.contains(name);
        if (needed.isEmpty() || !onOutputs.implyIrrevocability(isTaken)) {
            return List.of();
        }
        for (String step : List.copyOf(needed)) {
            if (onOutputs.implyIrrevocability(isTaken.and(name -> !name.equals(step)))) {
                needed.remove(step);
            }
        }
        return needed;
    }
}
