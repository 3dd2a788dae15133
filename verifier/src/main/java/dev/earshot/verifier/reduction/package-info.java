/** From sequents over processes, records, counts and mailboxes to clauses with patterns in plain logic. */
@Api
package dev.earshot.verifier.reduction;

import dev.earshot.specs.api.Api;
