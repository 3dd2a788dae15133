/** Members on several machines, joined by an Akka Cluster that a file describes. */
package dev.earshot.runtime.akka.cluster;
