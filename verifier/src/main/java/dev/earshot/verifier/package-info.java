/**
 * Verification of a protocol for every n: the {@link dev.earshot.verifier.Verifier}, its
 * {@link dev.earshot.verifier.Options}, and the {@link dev.earshot.verifier.Report} with a
 * {@link dev.earshot.verifier.Verdict} for each claim.
 *
 * <pre>{@code
 * Report report = new Verifier().verify(Protocol.of(HalfRule::new));
 * for (Report.ClaimReport claim : report.claims()) {
 *     System.out.println(claim.name() + ": " + claim.verdict().strength());
 * }
 * }</pre>
 */
@Api
package dev.earshot.verifier;

import dev.earshot.specs.api.Api;
