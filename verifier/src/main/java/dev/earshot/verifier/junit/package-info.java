/**
 * Verification in users' JUnit 5 tests.
 *
 * <p>{@link dev.earshot.verifier.junit.Earshot#verify(Class)} gives assertions, and {@code Earshot.obligations} a
 * dynamic test for each obligation.
 *
 * <pre>{@code
 * Earshot.verify(OneThirdRule.class).assertProved();
 * Earshot.verify(HalfRule.class).assertRefuted("agreement");
 * }</pre>
 */
@Api
package dev.earshot.verifier.junit;

import dev.earshot.specs.api.Api;
