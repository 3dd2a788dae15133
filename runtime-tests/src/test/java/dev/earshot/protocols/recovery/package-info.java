/** The catalogue under crashes and recoveries. */
package dev.earshot.protocols.recovery;
