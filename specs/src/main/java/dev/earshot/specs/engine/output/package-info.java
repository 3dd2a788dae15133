/** Controls what the code of an algorithm prints or logs. */
@NullMarked
package dev.earshot.specs.engine.output;

import org.jspecify.annotations.NullMarked;
