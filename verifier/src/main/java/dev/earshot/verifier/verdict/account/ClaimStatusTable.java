package dev.earshot.verifier.verdict.account;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.Spec;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The claims that an author wrote, each with what became of it. Exit codes and test results come from here.
 *
 * <p>Every claim is {@link ClaimStatus#NOT_CHECKED} until something else is recorded, so an engine that forgets a claim
 * cannot succeed. Definedness and assumptions are no claims of the author: they can make the outcome worse, by
 * {@link #besides}, but never good. An account is not thread-safe.
 */
public final class ClaimStatusTable {
    /** What is claimed. A lemma is a step claim. */
    public enum Kind {
        INVARIANT,
        PROPERTY,
        STEP,
        REACHABLE,
        TERMINATION,
        /** {@link Spec#decidesByMajority}. */
        MAJORITY,
        /** {@link GoodPhases#tolerates}. */
        TOLERANCE;

        /** Whether a state or a step of any run can refute it. */
        public boolean isSafety() {
            return this != REACHABLE && this != TERMINATION && !needsVerifier();
        }

        /** Whether only {@code verify} checks it. */
        public boolean needsVerifier() {
            return this == MAJORITY || this == TOLERANCE;
        }

        /** The name in reports, as in {@code invariant}. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One claim.
     *
     * @param why the reason for its status, as a clause; may be empty
     */
    public record Entry(String name, Kind kind, ClaimStatus status, String why) {
        /** The fields of its JSON form. */
        public Map<String, String> data() {
            Map<String, String> data = new LinkedHashMap<>();
            data.put("name", name);
            data.put("kind", kind.id());
            data.put("status", status.id());
            data.put("why", why);
            return data;
        }
    }

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, String> terminationOfRound = new HashMap<>();
    private OverallOutcome rest = OverallOutcome.HOLDS;
    private boolean needsClaims = true;

    private ClaimStatusTable() {}

    /** The claims and terminations of the specification, none of them checked. */
    public static ClaimStatusTable of(Spec<?> spec) {
        ClaimStatusTable account = empty();
        spec.claims().forEach(claim -> account.add(claim.name(), kindOf(claim)));
        spec.terminations().forEach(account::addTermination);
        spec.crashClaims().forEach(claim -> account.add(claim.name(), Kind.TOLERANCE));
        spec.majorityClaim().ifPresent(any -> account.add(MajorityClaim.NAME, Kind.MAJORITY));
        return account;
    }

    private <P> void addTermination(GoodPhases<P> phases) {
        add(phases.name(), Kind.TERMINATION);
        phases.links().forEach(link -> terminationOfRound.put(phases.nameOf(link), phases.name()));
    }

    /** An account without claims, to be filled from a report. */
    public static ClaimStatusTable empty() {
        return new ClaimStatusTable();
    }

    private static Kind kindOf(Spec.Claim<?> claim) {
        return switch (claim.kind()) {
            case INVARIANT -> Kind.INVARIANT;
            case PROPERTY -> Kind.PROPERTY;
            case STEP -> Kind.STEP;
            case REACHABLE -> Kind.REACHABLE;
        };
    }

    /** Adds a claim that is not checked yet, unless it is there. */
    public void add(String claim, Kind kind) {
        entries.putIfAbsent(claim, new Entry(claim, kind, ClaimStatus.NOT_CHECKED, ""));
    }

    /** Whether the author wrote a claim of this name. */
    public boolean has(String claim) {
        return entries.containsKey(claim);
    }

    /** Deselects the claims that the user did not name. No names select all claims. */
    public void select(Collection<String> named) {
        for (Entry entry : entries()) {
            if (!named.isEmpty() && !named.contains(entry.name())) {
                record(entry.name(), ClaimStatus.DESELECTED);
            }
        }
    }

    /** Records for a command other than {@code verify} which claims it cannot decide. */
    public void leaveToVerifier() {
        entries().stream()
                .filter(entry -> entry.kind().needsVerifier())
                .forEach(entry -> record(entry.name(), ClaimStatus.OUT_OF_SCOPE, "only verify checks it"));
    }

    /** Records what became of a claim, without a reason. */
    public void record(String claim, ClaimStatus status) {
        record(claim, status, "");
    }

    /**
     * Records what became of a claim, unless a {@linkplain ClaimStatus later status} is recorded already.
     *
     * @throws AssertionError if the author wrote no such claim
     */
    public void record(String claim, ClaimStatus status, String why) {
        Entry known = entries.get(claim);
        if (known == null) {
            throw new AssertionError("\"" + claim + "\" is none of the claims " + entries.keySet());
        }
        if (status.compareTo(known.status()) >= 0) {
            entries.put(claim, new Entry(claim, known.kind(), status, why));
        }
    }

    /** Records an executed run against a claim, a round of a termination, or something besides the claims. */
    public void refute(String violated) {
        String claim = terminationOfRound.getOrDefault(violated, violated);
        if (has(claim)) {
            record(claim, ClaimStatus.REFUTED);
        } else {
            besides(ClaimStatus.REFUTED);
        }
    }

    /** Records what became of something that is no claim: definedness, an assumption, a search, an instance. */
    public void besides(ClaimStatus status) {
        rest = rest.and(outcomeOf(status));
    }

    /** Says that the user's question needs no claim: it is for definedness alone, or just to run the algorithm. */
    public void allowNoClaims() {
        needsClaims = false;
    }

    /** The claims in the order stated, then the terminations and their crashes, then the claim of a majority. */
    public List<Entry> entries() {
        return List.copyOf(entries.values());
    }

    /** The claims that have one of these statuses. */
    public List<Entry> entries(ClaimStatus first, ClaimStatus... more) {
        return entries.values().stream()
                .filter(entry -> entry.status() == first || List.of(more).contains(entry.status()))
                .toList();
    }

    /** Whether the question needs a claim of the author, and there is none. */
    public boolean claimsNothing() {
        return needsClaims && entries(ClaimStatus.DESELECTED).size() == entries.size();
    }

    /** The sum. Claims that are out of scope leave it undecided unless another claim was checked. */
    public OverallOutcome outcome() {
        OverallOutcome sum = entries.values().stream()
                .map(entry -> outcomeOf(entry.status()))
                .reduce(rest, OverallOutcome::and);
        if (entries(ClaimStatus.DESELECTED).size() == entries.size()) {
            return needsClaims ? sum.and(OverallOutcome.NOTHING_CLAIMED) : sum;
        }
        return entries(ClaimStatus.HOLDS).isEmpty() ? sum.and(OverallOutcome.UNDECIDED) : sum;
    }

    private static OverallOutcome outcomeOf(ClaimStatus status) {
        return switch (status) {
            case HOLDS, DESELECTED, OUT_OF_SCOPE -> OverallOutcome.HOLDS;
            case NOT_CHECKED, UNDECIDED -> OverallOutcome.UNDECIDED;
            case REFUSED -> OverallOutcome.REFUSED;
            case REFUTED -> OverallOutcome.REFUTED;
        };
    }
}
