package dev.earshot.runtime.akka.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigResolveOptions;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the caller's settings that a carrier's system does not use. */
@NullMarked
final class IgnoredSettings {
    private IgnoredSettings() {}

    /**
     * A sentence for each. A default of a {@code reference.conf} is not the caller's, and a list that only grew is used.
     */
    static List<String> of(Config given, Config inEffect) {
        // an overridden setting may have a substitution that nothing defines
        Config resolved = given.resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
        return resolved.entrySet().stream()
                .filter(it -> it.getValue().atKey("value").isResolved())
                .filter(it -> !"reference.conf".equals(it.getValue().origin().resource()))
                .filter(it -> inEffect.hasPath(it.getKey()))
                .filter(it -> !isUsed(it.getValue().unwrapped(), inEffect.getAnyRef(it.getKey())))
                .map(it -> "overrides " + it.getKey() + ": '" + it.getValue().unwrapped() + "' becomes '"
                        + inEffect.getAnyRef(it.getKey()) + "'; a MemberBehavior keeps all settings")
                .sorted()
                .toList();
    }

    private static boolean isUsed(Object given, Object inEffect) {
        return (given instanceof List<?> some && inEffect instanceof List<?> all)
                ? all.containsAll(some)
                : normal(given).equals(normal(inEffect));
    }

    private static String normal(Object value) {
        return value.toString()
                .replace(" ", "")
                .replaceAll("^(on|yes)$", "true")
                .replaceAll("^(off|no)$", "false");
    }
}
