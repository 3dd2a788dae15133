/** The keys and the texts with which the results of tasks are kept in a store. */
package dev.earshot.verifier.prove.cache;
