/** Agreement where messages may be altered. */
package dev.earshot.protocols.byzantine;
