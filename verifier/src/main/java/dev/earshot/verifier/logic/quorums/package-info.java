/** Quorum systems: tests of a set of processes that otherwise read only n, the parameters and the positions. */
package dev.earshot.verifier.logic.quorums;
