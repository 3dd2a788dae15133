/** Deterministic simulation of whole members under faults; see docs/internals/testing.md. */
package dev.earshot.protocols.simulation;
