/** A setting run by one JVM for each process, on this machine. */
package dev.earshot.experiments.processes;
