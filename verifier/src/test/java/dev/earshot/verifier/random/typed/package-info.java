/** Sources of random protocols over all types of values and all kinds of claims. */
package dev.earshot.verifier.random.typed;
