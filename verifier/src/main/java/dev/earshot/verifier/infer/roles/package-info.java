/** What the symbols of an algorithm stand for, as far as their uses in code and claims tell. Nothing here is trusted. */
@NullMarked
package dev.earshot.verifier.infer.roles;

import org.jspecify.annotations.NullMarked;
