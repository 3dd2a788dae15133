/** What an experiment asks: a grid of settings, each read from its text. */
package dev.earshot.experiments;
