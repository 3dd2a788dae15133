/** What an earlier verification found out, in files that may be deleted at any time. */
@Api
package dev.earshot.verifier.store;

import dev.earshot.specs.api.Api;
