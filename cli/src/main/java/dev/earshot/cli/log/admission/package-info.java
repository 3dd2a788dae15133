/** Verifies a protocol before it decides the slots of a log. */
@NullMarked
package dev.earshot.cli.log.admission;

import org.jspecify.annotations.NullMarked;
