/** Aggregated results: summaries, comparisons of two folders, and reports with plots. */
package dev.earshot.experiments.report;
