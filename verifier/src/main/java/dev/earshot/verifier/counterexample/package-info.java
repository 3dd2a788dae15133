/** Turns solver models into runs of the real code, and executes them before they are shown. */
@Api
package dev.earshot.verifier.counterexample;

import dev.earshot.specs.api.Api;
