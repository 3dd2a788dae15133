package dev.earshot.log.history;

import org.jspecify.annotations.Nullable;

/**
 * A call and what became of it.
 *
 * @param invoked the time before the call was sent
 * @param completed the time after its outcome was known; {@link Long#MAX_VALUE} while the client waits
 * @param result as {@link Call.Kind} describes it, if the outcome is {@link Outcome#OK}
 */
public record Operation(
        int client,
        Call call,
        long invoked,
        long completed,
        Outcome outcome,
        @Nullable String result) {
    @Override
    public String toString() {
        String end = switch (outcome) {
            case OK -> completed + "] -> " + result;
            case FAIL -> completed + "] failed";
            case UNKNOWN -> "?]";
        };
        return "client " + client + ": " + call + " [" + invoked + ", " + end;
    }
}
