/** What members on several machines say to each other and to their clients. */
package dev.earshot.runtime.wire;
