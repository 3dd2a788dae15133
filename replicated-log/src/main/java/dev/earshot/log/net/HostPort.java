package dev.earshot.log.net;

import dev.earshot.log.data.LogLimits;
import dev.earshot.runtime.wire.Endpoint;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where a member listens. The host is a name or an IP address, and is not looked up. */
public record HostPort(String host, int port) {
    private static final Pattern FORM = Pattern.compile("(?:\\[([\\w:.%-]+)]|([\\w.-]+)):(\\d{1,5})");

    /**
     * Reads {@code host:port}, with an IPv6 address in brackets.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static HostPort parse(String text) {
        Matcher parts = FORM.matcher(text);
        int port = text.length() <= LogLimits.NAME && parts.matches() ? Integer.parseInt(parts.group(3)) : 0;
        if (port < 1 || port > 0xffff) {
            throw new IllegalArgumentException("'" + NoticeThrottle.shown(text)
                    + "' is not an address; give host:port with a port from 1 to 65535, such as 127.0.0.1:7400"
                    + " or [::1]:7400");
        }
        return new HostPort(parts.group(1) != null ? parts.group(1) : parts.group(2), port);
    }

    /** Whether the host is literally a loopback address. */
    public boolean isLoopback() {
        return new Endpoint(host, host, port, 0, 0).isLoopback();
    }

    /** This address, which another end has named, if it is loopback or any is allowed. */
    public HostPort allowed(boolean any) {
        if (!any && !isLoopback()) {
            throw new IllegalArgumentException(this + " is not loopback, and there is no TLS");
        }
        return this;
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
