/** Replaces the tests of quorum systems in a sequent by names, and adds what is proved of them. */
package dev.earshot.verifier.prove.reduction.systems;
