/** The small groups in which lemmas are tried, and their quorums. */
@NullMarked
package dev.earshot.verifier.infer.groups;

import org.jspecify.annotations.NullMarked;
