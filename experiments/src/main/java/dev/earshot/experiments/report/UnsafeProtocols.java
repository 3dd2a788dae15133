package dev.earshot.experiments.report;

import dev.earshot.experiments.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Warns of a protocol that is ranked in one setting, although it has violated a claim in another. */
@NullMarked
public final class UnsafeProtocols {
    /** Further settings are only counted. */
    private static final int MOST_NAMED = 3;

    private UnsafeProtocols() {}

    /**
     * A warning for each such protocol. Other parameters make another protocol.
     *
     * @param varied the keys that name a setting
     */
    public static List<String> warnings(List<SettingSummary> settings, List<Key> varied) {
        Set<String> ranked = new HashSet<>();
        Map<String, List<String>> violations = new LinkedHashMap<>();
        for (SettingSummary setting : settings) {
            Map<Key, String> texts = setting.setting().texts();
            String protocol = Objects.requireNonNull(texts.get(Key.PROTOCOL));
            if (Ranking.violates(setting)) {
                violations.computeIfAbsent(protocol, any -> new ArrayList<>()).add(label(texts, varied));
            } else if (setting.finishes()) {
                ranked.add(protocol);
            }
        }
        violations.keySet().retainAll(ranked);
        return violations.entrySet().stream()
                .map(it -> warning(it.getKey(), it.getValue()))
                .toList();
    }

    /** The warning for one setting of a stored study, if its protocol has violated a claim there or elsewhere. */
    public static Optional<String> warning(ComparedRuns one, List<ComparedRuns> study) {
        List<String> protocols = one.values(Key.PROTOCOL);
        if (one.refuted() > 0) {
            return Optional.of("warning: " + String.join(" or ", protocols) + " violated a claim in " + one.refuted()
                    + " of the " + one.runs() + " runs of this setting, however fast it is");
        }
        List<String> violations = study.stream()
                .filter(other ->
                        other.refuted() > 0 && other.values(Key.PROTOCOL).equals(protocols))
                .map(other -> difference(other, one))
                .toList();
        return violations.isEmpty()
                ? Optional.empty()
                : Optional.of(warning(String.join(" or ", protocols), violations));
    }

    private static String difference(ComparedRuns named, ComparedRuns from) {
        return Stream.of(Key.values())
                .filter(key -> !named.values(key).equals(from.values(key)))
                .map(key -> key.word() + "=" + String.join(" or ", named.values(key)))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String label(Map<Key, String> texts, List<Key> varied) {
        return varied.stream()
                .filter(key -> key != Key.PROTOCOL)
                .map(key -> key.word() + "=" + texts.get(key))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String warning(String protocol, List<String> settings) {
        return "warning: " + protocol + " violated a claim with " + ToldResults.enumeration(settings, MOST_NAMED)
                + ", so it may be unsafe in its other settings too, however fast it is there";
    }
}
