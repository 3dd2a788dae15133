/** Copies of an algorithm's class files in which a guard is weaker, or the constants are smaller. */
package dev.earshot.verifier.bytecode.guards;
