/** Repeated questions about one algorithm: what follows from which invariants, and in which groups. */
@Api
package dev.earshot.verifier.session;

import dev.earshot.specs.api.Api;
