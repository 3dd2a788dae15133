package dev.earshot.verifier.prove.cache;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * What the earlier verifications of one {@code watch} have found by searching, so that the next tries it first. A
 * finding is only a guess, and is proved again. It lives in memory, so no other command depends on it. Any number of
 * threads may use it.
 */
@NullMarked
public final class LastFindings {
    private final Map<List<?>, Record> findings = new ConcurrentHashMap<>();

    /** Nothing is found yet. */
    public LastFindings() {}

    /** The last finding of this type about the subject. */
    public <R extends Record> Optional<R> of(Class<R> type, String subject) {
        return Optional.ofNullable(findings.get(List.of(type, subject))).map(type::cast);
    }

    /** Replaces the last finding of its type about the subject. */
    public void keep(String subject, Record finding) {
        findings.put(List.of(finding.getClass(), subject), finding);
    }
}
