/** What a member counts, for Micrometer and Prometheus. */
package dev.earshot.runtime.metrics;
