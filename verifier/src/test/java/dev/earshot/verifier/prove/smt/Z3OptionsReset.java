package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.Global;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * For tests that let Z3 parse a script. Its {@code set-option} commands hold for the whole JVM, and the solver of {@link
 * IncrementalModelFinder} refuses one of them.
 */
public final class Z3OptionsReset implements AfterEachCallback {
    @Override
    public void afterEach(ExtensionContext test) {
        Global.resetParameters();
    }
}
