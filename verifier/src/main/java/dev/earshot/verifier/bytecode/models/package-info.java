/**
 * The JDK's iterating methods as plain loops, which the reader reads in their place. A model has the name of its method,
 * and takes the receiver first.
 */
@NullMarked
package dev.earshot.verifier.bytecode.models;

import org.jspecify.annotations.NullMarked;
