/** The boundary of Earshot's API: which types belong to it, and how data crosses it. */
@NullMarked
package dev.earshot.specs.api;

import org.jspecify.annotations.NullMarked;
