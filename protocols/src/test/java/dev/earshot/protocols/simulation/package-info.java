/** Deterministic simulation of whole members under faults; see docs/testing.md. */
package dev.earshot.protocols.simulation;
