/** One process of a group on a machine of its own, with a real clock, network and disk. */
package dev.earshot.runtime.node;
