/** The child process in which the workbench runs the user's classes. */
@NullMarked
package dev.earshot.cli.ui.worker;

import org.jspecify.annotations.NullMarked;
