package dev.earshot.verifier.verdict;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Good rounds that lead to a goal, as Earshot has derived them from the code. They are no verdict on a stated claim.
 *
 * @param claim the refuted termination that they can replace, or {@link TerminationDiagnosis#UNCLAIMED}
 * @param headline what is known of them, as a clause that begins with a verb
 * @param crashes how many crashes they tolerate, as in {@code fewer than n/2}; empty if that is not known
 * @param remarks a clause for each line below the rounds
 * @param java the statement that claims them
 * @hidden
 */
@Internal
@NullMarked
public record DerivedRounds(
        String claim,
        String headline,
        boolean isProved,
        List<GoodRound> rounds,
        Optional<String> crashes,
        List<String> remarks,
        String java,
        List<WeakerRounds> weakenings) {
    /** The classes that {@link #java} may name. */
    public static final List<Class<?>> IMPORTS = List.of(Consensus.class, PerRound.class);

    /**
     * The name of a round, and its condition in words.
     *
     * @hidden
     */
    @Internal
    public record GoodRound(String name, String condition) {}

    /**
     * Good rounds that are one step weaker.
     *
     * @param change as in "round 2 with no condition"
     * @param run an executed run that misses the goal after them; empty if only the prover has found one
     * @hidden
     */
    @Internal
    public record WeakerRounds(String change, Optional<Trace> run) {}

    /** Copies the lists. */
    public DerivedRounds {
        rounds = List.copyOf(rounds);
        remarks = List.copyOf(remarks);
        weakenings = List.copyOf(weakenings);
    }

    /** The declarations that {@link #java} needs at the top of its file, one on each line. */
    public static String imports() {
        return IMPORTS.stream().map(type -> "import " + type.getName() + ";").collect(Collectors.joining("\n"));
    }
}
