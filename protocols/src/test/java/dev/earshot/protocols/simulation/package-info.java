/** Deterministic simulation of whole members under faults; see docs/simulation-testing.md. */
package dev.earshot.protocols.simulation;
