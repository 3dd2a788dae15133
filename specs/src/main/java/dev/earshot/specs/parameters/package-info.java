/** Values for the parameters that nobody has given. */
@NullMarked
package dev.earshot.specs.parameters;

import org.jspecify.annotations.NullMarked;
