/** The workbench's server, which keeps the session and loads none of the user's classes. */
@NullMarked
package dev.earshot.cli.ui;

import org.jspecify.annotations.NullMarked;
