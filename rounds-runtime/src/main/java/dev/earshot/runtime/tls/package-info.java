/** Mutual TLS, with certificates that name processes. */
@Api
package dev.earshot.runtime.tls;

import dev.earshot.specs.api.Api;
