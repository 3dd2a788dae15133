package dev.earshot.verifier.logic.transition;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * How the rounds of a system follow each other, and what the parts of a sequence have proved of them.
 *
 * @param handovers the operations that start a second part
 * @param settled about the present terms of the system, so a change of these terms drops it
 */
@NullMarked
public record SequentialCompositionFacts(RoundLayout places, Set<Site> handovers, List<ProvedPartFacts> settled) {
    /** What identifies an operation while its condition is rewritten. */
    public record Site(CodePlace where, List<CodePlace> callers, String what) {
        static Site of(Definedness operation) {
            return new Site(operation.where(), operation.callers(), operation.what());
        }
    }

    /** Copies the collections. */
    public SequentialCompositionFacts {
        handovers = Set.copyOf(handovers);
        settled = List.copyOf(settled);
    }

    /** Rounds of which nothing is proved yet. */
    public static SequentialCompositionFacts of(int opening, int perPhase, List<Definedness> handovers) {
        return new SequentialCompositionFacts(
                new RoundLayout(opening, perPhase),
                handovers.stream().map(Site::of).collect(Collectors.toSet()),
                List.of());
    }

    SequentialCompositionFacts with(List<ProvedPartFacts> proved) {
        return new SequentialCompositionFacts(places, handovers, proved);
    }

    /** Whether the part itself executes this operation of a round. The handover that ends it is not its own. */
    public boolean executes(ProvedPartFacts part, int round, Definedness operation) {
        return part.from() <= round
                && round < part.to()
                && (round < part.to() - 1 || !handovers.contains(Site.of(operation)));
    }
}
