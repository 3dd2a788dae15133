package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** What the searches of one verification have found and excluded. For one thread at a time. */
final class RunSearchFindings {
    /** How a search's runs are recorded. */
    enum Quality {
        /** The search tries smaller runs first. */
        MINIMAL,
        /** Smaller runs may exist. */
        ANY,
        /** It replaces a larger run against the same claim. */
        SMALLER,
        /** The same, and no smaller one is searched after it. */
        SMALLEST,
        /** It breaks no claim about all runs. */
        WITNESS
    }

    private record Group(String claim, int n) {}

    private final BiConsumer<String, Trace> told;
    private final Map<String, Trace> broken = new LinkedHashMap<>();
    private final Map<String, Trace> witnesses = new HashMap<>();
    private final Set<String> unminimised = new HashSet<>();

    /** The number of rounds up to which no run breaks the claim in the group. */
    private final Map<Group, Integer> excluded = new HashMap<>();

    private Optional<ProtocolException> claimError = Optional.empty();
    private boolean suspectsClaimError;

    /** Findings that tell the first run against each claim. */
    RunSearchFindings(BiConsumer<String, Trace> told) {
        this.told = told;
    }

    void add(Quality quality, String name, Trace run) {
        String claim = name.equals(Violation.DEFINEDNESS) ? Obligations.DEFINEDNESS : name;
        switch (quality) {
            case WITNESS -> witnesses.put(claim, run);
            case SMALLER -> broken.put(claim, run);
            case SMALLEST -> {
                broken.put(claim, run);
                unminimised.remove(claim);
            }
            case MINIMAL, ANY -> {
                if (quality == Quality.ANY) {
                    unminimised.add(claim);
                }
                if (broken.putIfAbsent(claim, run) == null) {
                    told.accept(claim, run);
                }
            }
        }
    }

    /** By claim, a run that breaks it. */
    Map<String, Trace> broken() {
        return Collections.unmodifiableMap(broken);
    }

    boolean isRefuted() {
        return !broken.isEmpty();
    }

    /** Records the error that has ended an executed run of n processes, if it is the first of a claim. */
    void addError(int n, ProtocolException error) {
        if (error.isOfClaim() && claimError.isEmpty()) {
            claimError = Optional.of(new ProtocolException("in a run with n=" + n + ", " + error.getMessage(), error));
        }
    }

    /** Records the error of an exploration. That folds and shifts round numbers, so only an executed run confirms it. */
    void suspect(ProtocolException error) {
        suspectsClaimError |= error.isOfClaim();
    }

    /** Whether a claim has thrown in an exploration since this was last asked. */
    boolean takeSuspicion() {
        boolean suspected = suspectsClaimError;
        suspectsClaimError = false;
        return suspected;
    }

    Optional<ProtocolException> claimError() {
        return claimError;
    }

    /** Records that no smaller run against the claim need be searched. */
    void minimised(String claim) {
        unminimised.remove(claim);
    }

    boolean isUnminimised(String claim) {
        return unminimised.contains(claim);
    }

    Optional<Trace> witness(String claim) {
        return Optional.ofNullable(witnesses.get(claim));
    }

    /** Records that all runs of n processes and up to so many rounds were searched for the claim. */
    void exclude(String claim, int n, int rounds) {
        excluded.merge(new Group(claim, n), rounds, Math::max);
    }

    /** Whether runs of this size need not be searched for any of the claims. */
    boolean excludes(Set<String> claims, int n, int rounds) {
        return claims.stream().allMatch(claim -> excluded.getOrDefault(new Group(claim, n), -1) >= rounds);
    }
}
