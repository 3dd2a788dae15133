/** Directed graphs of numbered nodes. */
package dev.earshot.verifier.logic.graph;
