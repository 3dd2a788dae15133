/** What is proved to terminate decides on a stable network. */
package dev.earshot.protocols.progress;
