/** Reports on verifications, written for people, build servers and other programs. */
@Api
package dev.earshot.verifier.report;

import dev.earshot.specs.api.Api;
