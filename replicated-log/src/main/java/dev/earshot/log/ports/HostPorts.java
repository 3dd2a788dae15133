package dev.earshot.log.ports;

import dev.earshot.log.message.LogFrame;

/**
 * The clocks, randomness, network and background thread that a host uses. No port calls the host back before it
 * returns.
 */
public interface HostPorts {
    /** Monotonic nanoseconds from any origin. They may stand still while the machine is suspended. */
    long now();

    /** The wall clock, in milliseconds since 1970. It gives the time in the log, and can end a lease early. */
    long millis();

    /** A random number that no other member or start draws. */
    long random();

    /** Sends a frame, which may be lost, repeated or overtaken. */
    void send(String to, LogFrame frame);

    /** The member of this name is at this address. */
    void locate(String name, String address);

    /** Does slow work on another thread. Afterwards the second runs on the host's thread, and then a step. */
    void background(Runnable work, Runnable then);

    /** Takes a line for the operator. */
    void notice(String line);

    /** Takes a line for the operator about an ordinary event, such as a change of leader. */
    default void inform(String line) {}
}
