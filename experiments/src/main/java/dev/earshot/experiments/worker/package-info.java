/** Runs that other machines make. */
package dev.earshot.experiments.worker;
