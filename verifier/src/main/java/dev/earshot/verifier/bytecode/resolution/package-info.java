/** Which field or method an instruction means, by the rules of the Java virtual machine. */
package dev.earshot.verifier.bytecode.resolution;
