/** Text files as editors and spreadsheets save them. */
@NullMarked
package dev.earshot.runtime.text;

import org.jspecify.annotations.NullMarked;
