/** Tests that the programs and files of each release work unchanged. */
package dev.earshot.cli.releases;
