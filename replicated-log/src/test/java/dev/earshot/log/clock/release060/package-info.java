/** The rule for the log's time as 0.6.0 shipped it, with its faults, which the search has to find. */
package dev.earshot.log.clock.release060;
