package dev.earshot.experiments.run;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.WarmUpRule;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Compares the {@link Origin} of a folder with that of an experiment. Its sentences fit after the name of the folder. */
@NullMarked
final class OriginComparison {
    private static final String EARSHOT = Origin.CONTENT_OF + "Earshot";

    private final Map<String, String> there;
    private final Map<String, String> here;

    /** Of the lines of both. */
    OriginComparison(List<String> stored, List<String> given) {
        this.there = facts(stored);
        this.here = facts(given);
    }

    /** What the lines of an origin say, by name. */
    static Map<String, String> facts(List<String> lines) {
        Map<String, String> facts = new LinkedHashMap<>();
        for (String line : lines) {
            // the name of some content is a user's text, and its hash has no blank
            int colon = line.startsWith(Origin.CONTENT_OF) ? line.lastIndexOf(": ") : line.indexOf(": ");
            if (colon > 0) {
                facts.put(line.substring(0, colon), line.substring(colon + 2));
            }
        }
        if (facts.containsKey(Key.WARM_UP.word())) {
            facts.putIfAbsent(WarmUpRule.KEY, WarmUpRule.WITHIN.word());
        }
        return facts;
    }

    boolean isSame() {
        return there.equals(here);
    }

    private boolean differs(String name) {
        return !Objects.equals(there.get(name), here.get(name));
    }

    /**
     * Says how the two studies differ, apart from their code; empty if they do not.
     *
     * @param mayGrow whether keys may have other values, since the stored runs themselves are held against these
     */
    Optional<String> otherStudy(boolean mayGrow) {
        Set<String> names = new LinkedHashSet<>(here.keySet());
        names.addAll(there.keySet());
        if (mayGrow) {
            names.removeAll(Key.words());
        }
        if (!there.containsKey(WarmUpRule.KEY) || !here.containsKey(WarmUpRule.KEY)) {
            names.remove(WarmUpRule.KEY);
        }
        return names.stream()
                .filter(name -> !name.startsWith(Origin.CONTENT_OF) && differs(name))
                .findFirst()
                .map(name -> "has the runs of another study: " + difference(name));
    }

    private String difference(String name) {
        String stored = "'" + name + ": " + there.get(name) + "'";
        String given = "'" + name + ": " + here.get(name) + "'";
        // a key that has its default may have no line
        if (!there.containsKey(name)) {
            return "only this one has " + given;
        }
        return here.containsKey(name) ? "there " + stored + ", here " + given : "only that one has " + stored;
    }

    /** Says which code or file has changed; empty if none has. What only a new value names is no change. */
    Optional<String> changedContent() {
        return here.keySet().stream()
                .filter(name -> name.startsWith(Origin.CONTENT_OF) && differs(name))
                .filter(name -> there.containsKey(name) || name.equals(EARSHOT))
                .findFirst()
                .map(name -> "has runs from before " + name.substring(Origin.CONTENT_OF.length())
                        + " was changed, which are not to be mixed with new ones");
    }
}
