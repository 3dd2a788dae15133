package dev.earshot.log.ports;

import dev.earshot.log.session.RequestFailure;

/** A read that waits until the local state is recent enough. Exactly one method is called, once, and does not throw. */
public interface ReadCallback {
    /** The state may be read during this call. It is that after the command with this index. */
    void ready(long index);

    /** It will not be. */
    void failed(RequestFailure failure, String message);
}
