/** Deterministic simulation of whole members under faults; see docs/internals/trust.md. */
package dev.earshot.protocols.simulation;
