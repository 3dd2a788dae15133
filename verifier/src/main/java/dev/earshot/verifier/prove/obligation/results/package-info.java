/** Connects the proved claims on outputs to the results that users get from a run. */
@NullMarked
package dev.earshot.verifier.prove.obligation.results;

import org.jspecify.annotations.NullMarked;
