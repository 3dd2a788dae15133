/** Verification as a step of a Maven build. */
package dev.earshot.maven;
