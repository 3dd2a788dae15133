/**
 * Schedules and traces as files in Apalache's Informal Trace Format, a JSON format.
 *
 * <p>{@link dev.earshot.specs.itf.ItfWriter} writes them. This reads one and replays it:
 *
 * <pre>{@code
 * ItfFile file = ItfFile.read(path);
 * Protocol<?> protocol = Protocol.of(Class.forName(file.protocol()), file.parameters());
 * Recording recording = file.decode(protocol);
 * Optional<String> difference = recording.firstDifference(Trace.execute(protocol, recording.schedule()));
 * }</pre>
 */
@Api
package dev.earshot.specs.itf;

import dev.earshot.specs.api.Api;
