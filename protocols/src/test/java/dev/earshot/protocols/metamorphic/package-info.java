/** Tests that proofs survive harmless edits, and records which strategies find them. */
package dev.earshot.protocols.metamorphic;
