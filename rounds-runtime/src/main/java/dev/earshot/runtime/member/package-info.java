/**
 * One process of a group with all its instances: it knows its own state and what it was sent, and owns no clock, thread
 * or socket.
 */
@Api
package dev.earshot.runtime.member;

import dev.earshot.specs.api.Api;
