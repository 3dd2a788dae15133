/** Communication predicates by name: what each means, where it comes from, and heard-of sets that satisfy it. */
@Api
package dev.earshot.specs.heardof;

import dev.earshot.specs.api.Api;
