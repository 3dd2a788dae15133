/** Explicit-state exploration of the real code for small n: every run, without reading it. */
@Api
package dev.earshot.verifier.explore;

import dev.earshot.specs.api.Api;
