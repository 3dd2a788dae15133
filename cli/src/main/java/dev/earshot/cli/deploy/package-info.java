/** The commands that start and look at the members of a group on several machines. */
package dev.earshot.cli.deploy;
