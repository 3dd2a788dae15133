/**
 * The catalogue of algorithms. {@link dev.earshot.protocols.Catalog} lists them by name; the subpackages have their
 * classes.
 *
 * <pre>{@code
 * Protocol<?> byClass = Protocol.of(OneThirdRule<Integer>::new);
 * Protocol<?> byName = Catalog.find("OneThirdRule").orElseThrow().load(4, Map.of());
 * }</pre>
 */
@Api
package dev.earshot.protocols;

import dev.earshot.specs.api.Api;
