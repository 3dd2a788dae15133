/** Compares protocols under the replicated log, in virtual time. */
@NullMarked
package dev.earshot.cli.log.experiment;

import org.jspecify.annotations.NullMarked;
