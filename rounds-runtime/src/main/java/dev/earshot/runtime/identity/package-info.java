/** Decides whether two builds of an algorithm may share a group and its journals. */
@NullMarked
package dev.earshot.runtime.identity;

import org.jspecify.annotations.NullMarked;
