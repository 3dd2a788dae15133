/** Runs that other machines make. */
package dev.earshot.runtime.worker;
