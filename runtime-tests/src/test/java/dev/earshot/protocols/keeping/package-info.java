/** Members with default settings and real folders neither contradict nor lose a result. */
package dev.earshot.protocols.keeping;
