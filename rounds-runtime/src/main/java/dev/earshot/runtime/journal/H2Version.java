package dev.earshot.runtime.journal;

import dev.earshot.runtime.core.RefusedException;
import org.h2.engine.Constants;
import org.jspecify.annotations.NullMarked;

/** An application may bring its own H2. Those before 2.2 write files that later ones cannot read. */
@NullMarked
final class H2Version {
    private H2Version() {}

    static void require() {
        try {
            require(Constants.FULL_VERSION);
        } catch (NoClassDefFoundError e) {
            require("none");
        }
    }

    static void require(String version) {
        if (version.matches("none|(1|2\\.[01])\\..*")) {
            throw new RefusedException("a journal needs com.h2database:h2 2.2 or later for its old results, and the"
                    + " class path has " + version + "; let your build take a later one, and not only for tests");
        }
    }
}
