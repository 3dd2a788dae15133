/** Groups of processes in one JVM as Akka typed actors; nothing of Akka shows outside. */
@Api
package dev.earshot.runtime.akka;

import dev.earshot.specs.api.Api;
