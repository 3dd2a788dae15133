/** Tests that the files of each release open, and that the programs of the previous release work. */
package dev.earshot.cli.releases;
