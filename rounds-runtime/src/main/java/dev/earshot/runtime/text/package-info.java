/** Text as users write it: files as editors and spreadsheets save them, paths, times, and errors in a notation. */
@NullMarked
package dev.earshot.runtime.text;

import org.jspecify.annotations.NullMarked;
