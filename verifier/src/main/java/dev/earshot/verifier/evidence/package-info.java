/** Puts together the files with which a reader can check a verification without Earshot. */
@NullMarked
package dev.earshot.verifier.evidence;

import org.jspecify.annotations.NullMarked;
