/** The runs of an experiment, made in virtual time or on Akka, measured, and kept in a folder. */
package dev.earshot.experiments.run;
