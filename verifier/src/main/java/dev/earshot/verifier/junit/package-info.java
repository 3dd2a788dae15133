/** Verification in users' JUnit 5 tests. */
@Api
package dev.earshot.verifier.junit;

import dev.earshot.specs.api.Api;
