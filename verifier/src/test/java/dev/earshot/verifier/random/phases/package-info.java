/** Random protocols whose rounds tally votes, with an exact oracle for groups of up to twenty processes. */
package dev.earshot.verifier.random.phases;
