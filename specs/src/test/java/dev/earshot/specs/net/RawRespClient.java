package dev.earshot.specs.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A connection to a RESP server that shows the bytes. A character stands for a byte. */
public final class RawRespClient implements AutoCloseable {
    public final Socket socket;
    private final InputStream in;

    public RawRespClient(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    public RawRespClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(120_000);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Connects, and gives the password. */
    public static RawRespClient loggedIn(int port, String password) throws IOException {
        RawRespClient wire = new RawRespClient(port);
        String reply = wire.ask("AUTH " + password).get(0);
        if (!reply.equals("+OK")) {
            wire.close();
            throw new IOException("AUTH is answered with " + reply);
        }
        return wire;
    }

    public static String request(List<String> words) {
        StringBuilder text = new StringBuilder("*" + words.size() + "\r\n");
        words.forEach(word -> text.append("$" + word.length() + "\r\n" + word + "\r\n"));
        return text.toString();
    }

    public RawRespClient send(String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
        return this;
    }

    /** Sends the requests at once, their words apart by blanks, and gives their replies. */
    public List<String> ask(String... requests) throws IOException {
        StringBuilder all = new StringBuilder();
        for (String request : requests) {
            all.append(request(List.of(request.split(" "))));
        }
        return send(all.toString()).replies(requests.length);
    }

    public List<String> replies(int count) throws IOException {
        List<String> replies = new ArrayList<>();
        while (replies.size() < count) {
            replies.add(reply());
        }
        return replies;
    }

    /** Its lines, apart by blanks. */
    public String reply() throws IOException {
        return reply(line());
    }

    public String line() throws IOException {
        StringBuilder read = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("after '" + read + "'");
            }
            read.append((char) next);
        }
        return read.substring(0, read.length() - 1);
    }

    /** The reply that began with this line. */
    public String reply(String line) throws IOException {
        int count = line.matches("[$*%=]\\d+") ? Integer.parseInt(line.substring(1)) : -1;
        if (count < 0 || line.matches("[*%]0")) {
            return line;
        }
        return line + " "
                + (line.matches("[*%].*")
                        ? String.join(" ", replies(line.startsWith("%") ? 2 * count : count))
                        : new String(in.readNBytes(count + 2), 0, count, ISO_8859_1));
    }

    /** All that comes until the server closes. */
    public String rest() throws IOException {
        return new String(in.readAllBytes(), ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
