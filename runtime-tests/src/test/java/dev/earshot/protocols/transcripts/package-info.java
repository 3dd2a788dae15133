/** Transcripts of one instance, which show what each event makes a process do. */
package dev.earshot.protocols.transcripts;
