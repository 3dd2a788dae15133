/** What counts as the outcome of an instance. */
package dev.earshot.experiments.outcome;
