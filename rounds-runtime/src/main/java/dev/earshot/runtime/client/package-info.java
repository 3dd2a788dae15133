/** The client, which proposes to a group on other machines without being a member. */
@Api
package dev.earshot.runtime.client;

import dev.earshot.specs.api.Api;
