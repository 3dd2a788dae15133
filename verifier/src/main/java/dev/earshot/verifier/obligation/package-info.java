/** What must be valid for the claims of an algorithm to hold of every run, and why. */
@Api
package dev.earshot.verifier.obligation;

import dev.earshot.specs.api.Api;
