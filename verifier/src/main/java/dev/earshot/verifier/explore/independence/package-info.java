/** What the code of an algorithm cannot depend on, shown from its class files and its relation, or else not claimed. */
package dev.earshot.verifier.explore.independence;
