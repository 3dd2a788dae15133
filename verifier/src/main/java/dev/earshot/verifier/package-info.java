/** The front door of the verifier: what is asked, and what is known afterwards. */
@Api
package dev.earshot.verifier;

import dev.earshot.specs.api.Api;
