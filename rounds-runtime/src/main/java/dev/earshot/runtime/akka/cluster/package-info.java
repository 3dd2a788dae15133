/** Members on several machines, joined by an Akka Cluster that a file describes. */
@Api
package dev.earshot.runtime.akka.cluster;

import dev.earshot.specs.api.Api;
