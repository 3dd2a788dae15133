package dev.earshot.verifier.explore.termination;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.search.StableRuns;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Collects what groups show of a stable network. A run that blocks counts most. */
@NullMarked
public final class StableFindings {
    static final String OUT_OF_BUDGET = "the budget ran out";

    private final boolean hasSmallParameters;
    private final SearchedGroups searched = new SearchedGroups();
    private Optional<StableRuns.Block> block = Optional.empty();
    private String valuesOfBlock = "";
    private Optional<String> doubt = Optional.empty();
    private boolean isCutShort;
    private boolean needsLuck;
    private boolean hasCrashes;

    /**
     * No findings yet.
     *
     * @param hasSmallParameters whether the question is about all values of parameters, of which only small ones are searched
     */
    public StableFindings(boolean hasSmallParameters) {
        this.hasSmallParameters = hasSmallParameters;
    }

    /**
     * Takes in the search of one group.
     *
     * @param hasEveryState whether it has started from every reachable state that its budget allowed
     */
    public void add(StableRuns found, Protocol<?> protocol, ExplorationOptions options, boolean hasEveryState) {
        SearchScope scope = SearchScope.of(protocol, options, hasSmallParameters);
        if (found instanceof StableRuns.End end) {
            searched.add(scope, hasEveryState && end.isOfAllStarts());
            needsLuck |= end.needsLuck();
            hasCrashes |= end.hasCrashes();
        } else if (found instanceof StableRuns.Block blocked) {
            if (!blocks()) {
                block = Optional.of(blocked);
                valuesOfBlock = scope.withValues();
            }
        } else if (found instanceof StableRuns.Unknown unknown) {
            doubt = doubt.or(() -> Optional.of("for n=" + scope.n() + ", " + unknown.why()));
        } else {
            isCutShort = true;
            addOpen(scope.n());
        }
    }

    /** Takes in a search that has shown nothing. */
    void addOpen(int n) {
        searched.addOpen(n);
    }

    /** Whether a run blocks. */
    public boolean blocks() {
        return block.isPresent();
    }

    /** Whether it does so although all processes hear each other. */
    public boolean blocksWithoutCrash() {
        return block.filter(it -> it.crashed().isEmpty()).isPresent();
    }

    Optional<StableRuns.Block> block() {
        return block;
    }

    /** As in " with 2 input values", of the search that has found the run that blocks. */
    String valuesOfBlock() {
        return valuesOfBlock;
    }

    /** Why it is not known that a stable network suffices in the groups that were searched; empty if it does. */
    Optional<String> doubt() {
        return doubt.or(() -> Optional.of(OUT_OF_BUDGET).filter(any -> searched.isEmpty()));
    }

    /** The groups in which all runs reach the goal. */
    SearchedGroups searched() {
        return searched;
    }

    /** Whether each search has covered its group. */
    boolean areWhole() {
        return !isCutShort && searched.areWhole();
    }

    /** Whether they do so only with probability 1. */
    boolean needsLuck() {
        return needsLuck;
    }

    /** Whether any crash was searched. */
    boolean hasCrashes() {
        return hasCrashes;
    }
}
