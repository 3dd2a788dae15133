package dev.earshot.verifier.tla;

import java.util.List;
import java.util.Map;

/**
 * What a verification has found that shapes an export.
 *
 * @param usual the instance for the claims that no run breaks
 * @param runs by the name of a claim, the instance of a run that breaks it, or reaches it if it is a reachable claim
 * @param definedness the name of the claim that no code throws
 * @param mayThrow whether that is not proved; a run then ends where code would throw
 * @param omissions what the verification has checked and the system does not have, each with its reason
 */
public record ExportPlan(
        Bounds usual, Map<String, Bounds> runs, String definedness, boolean mayThrow, List<String> omissions) {
    /** Copies the collections. */
    public ExportPlan {
        runs = Map.copyOf(runs);
        omissions = List.copyOf(omissions);
    }
}
