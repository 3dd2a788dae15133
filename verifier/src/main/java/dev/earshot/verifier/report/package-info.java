/**
 * Reports on verifications, written for people, build servers and other programs.
 *
 * <p>{@link dev.earshot.verifier.report.Reports} writes them in each {@link dev.earshot.verifier.report.Format}:
 *
 * <pre>{@code
 * Reports.of(List.of(report)).write(Format.HTML, folder.resolve("report.html"));
 * }</pre>
 */
@Api
package dev.earshot.verifier.report;

import dev.earshot.specs.api.Api;
