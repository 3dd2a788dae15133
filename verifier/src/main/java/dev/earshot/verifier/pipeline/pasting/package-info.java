/** Compiles statements beside an algorithm, as if its author had pasted them. */
package dev.earshot.verifier.pipeline.pasting;
