/** Turns solver models into runs of the real code, and executes them before they are shown. */
package dev.earshot.verifier.refute;
