package dev.earshot.cli.log.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.earshot.cli.log.kv.Operation;
import dev.earshot.cli.log.kv.Reply;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Interprets the requests of one connection, and keeps its name, its authentication and its open transaction. */
final class Client {
    /** An error quotes at most this many bytes of a request. */
    private static final int QUOTED = 128;

    private static final Step OK = Step.reply(Reply.OK);
    private static final Step SYNTAX = Step.error("ERR syntax error");
    private static final Step WRONG_PASSWORD =
            Step.error("WRONGPASS invalid username-password pair or user is disabled.");
    private static final Step BAD_NAME =
            Step.error("ERR Client names cannot contain spaces, newlines or special characters.");
    private static final Step IN_TRANSACTION = Step.error("ERR transactions are not supported, so this command has no"
            + " effect; send DISCARD, then the commands without MULTI");
    private static final Step ABORTED =
            Step.error("EXECABORT transactions are not supported, so no command since MULTI had an effect");

    private final Service service;
    private final byte @Nullable [] password;
    private final long id;
    private boolean authenticated;
    private boolean inTransaction;
    private @Nullable String name;

    Client(Service service, byte @Nullable [] password, long id) {
        this.service = service;
        this.password = password;
        this.id = id;
        this.authenticated = password == null;
    }

    boolean isAuthenticated() {
        return authenticated;
    }

    Step interpret(List<byte[]> words) {
        String command = DataCommands.keyword(words.get(0));
        List<byte[]> arguments = words.subList(1, words.size());
        return switch (command) {
            case "quit" -> new Step.Last(Reply.OK);
            // any web page can make a browser post to a loopback port
            case "post", "host:" -> new Step.Last(Reply.error("ERR Protocol error: this port does not serve HTTP"));
            default ->
                inTransaction
                        ? insideTransaction(command, arguments)
                        : outsideTransaction(command, words.get(0), arguments);
        };
    }

    /**
     * Every transaction fails as one does in Redis whose commands cannot be queued. MULTI itself succeeds: after an
     * error some clients would send no end, and others have sent the commands already.
     */
    private Step beginTransaction() {
        inTransaction = true;
        return OK;
    }

    private Step insideTransaction(String command, List<byte[]> arguments) {
        if (command.equals("exec") || (command.equals("discard") && arguments.isEmpty())) {
            inTransaction = false;
            return command.equals("exec") ? ABORTED : OK;
        }
        return IN_TRANSACTION;
    }

    private Step outsideTransaction(String command, byte[] spelt, List<byte[]> arguments) {
        return switch (command) {
            case "auth" -> arguments.isEmpty() ? Step.wrongArity(command) : auth(arguments);
            case "hello" -> hello(arguments);
            default ->
                authenticated ? authorised(command, spelt, arguments) : Step.error("NOAUTH Authentication required.");
        };
    }

    private Step authorised(String command, byte[] spelt, List<byte[]> arguments) {
        Step data = DataCommands.parse(command, arguments, service.clock());
        if (data != null) {
            return data instanceof Step.Stored stored
                            && isTooFullFor(stored.operation().kind())
                    ? Step.error("OOM command not allowed when used memory > 'maxmemory'.")
                    : data;
        }
        int count = arguments.size();
        return switch (command) {
            case "ping", "echo" ->
                count == 1
                        ? Step.reply(Reply.bulk(arguments.get(0)))
                        : count == 0 && command.equals("ping")
                                ? Step.reply(Reply.line("+PONG"))
                                : Step.wrongArity(command);
            case "multi" -> count == 0 ? beginTransaction() : Step.wrongArity(command);
            case "exec", "discard" -> Step.error("ERR " + command.toUpperCase(Locale.ROOT) + " without MULTI");
            case "select" -> count == 1 ? select(arguments.get(0)) : Step.wrongArity(command);
            case "info" ->
                new Step.Local(() -> Reply.bulk(service.info(keywords(arguments).toList())));
            case "command" -> count == 0 ? Step.reply(Reply.array(List.of())) : subcommand(command, arguments);
            case "client", "config" -> count == 0 ? Step.wrongArity(command) : subcommand(command, arguments);
            default -> unknown(spelt, arguments);
        };
    }

    private boolean isTooFullFor(Operation.Kind kind) {
        return kind.writes()
                && kind != Operation.Kind.DEL
                && service.store().usage().bytes() > service.maxBytes();
    }

    private Step subcommand(String command, List<byte[]> words) {
        String both = command + "|" + DataCommands.keyword(words.get(0));
        List<byte[]> arguments = words.subList(1, words.size());
        int count = arguments.size();
        return switch (both) {
            case "command|docs" -> Step.reply(Reply.array(List.of()));
            case "config|get" -> count > 0 ? configuration(arguments) : Step.wrongArity(both);
            case "client|setinfo" -> count == 2 ? OK : Step.wrongArity(both);
            case "client|setname" -> count != 1 ? Step.wrongArity(both) : rename(arguments.get(0)) ? OK : BAD_NAME;
            case "client|getname" -> count == 0 ? Step.reply(Reply.bulk(name)) : Step.wrongArity(both);
            case "client|id" -> count == 0 ? Step.reply(Reply.integer(id)) : Step.wrongArity(both);
            default ->
                Step.error("ERR unknown subcommand '" + quoted(words.get(0), QUOTED) + "'. Try "
                        + command.toUpperCase(Locale.ROOT) + " HELP.");
        };
    }

    private Step configuration(List<byte[]> names) {
        List<String> asked = keywords(names).toList();
        return Step.reply(Reply.array(service.configuration().keySet().stream()
                .filter(key -> asked.contains(key) || asked.contains("*"))
                .sorted()
                .flatMap(key -> Stream.of(key, service.configuration().get(key)))
                .map(Reply::bulk)
                .toList()));
    }

    private static Step select(byte[] index) {
        OptionalLong database = Operation.integer(index);
        if (database.isEmpty()) {
            return Step.reply(Reply.NO_INTEGER);
        }
        return database.getAsLong() == 0 ? OK : Step.error("ERR DB index is out of range");
    }

    private Step auth(List<byte[]> arguments) {
        if (arguments.size() > 2) {
            return SYNTAX;
        }
        if (arguments.size() == 1 && password == null) {
            return Step.error("ERR AUTH <password> called without any password configured for the default user."
                    + " Are you sure your configuration is correct?");
        }
        String user = arguments.size() == 1 ? "default" : quoted(arguments.get(0), QUOTED);
        return logIn(user, arguments.get(arguments.size() - 1)) ? OK : WRONG_PASSWORD;
    }

    private boolean logIn(String user, byte[] given) {
        boolean right = user.equals("default") && (password == null || MessageDigest.isEqual(given, password));
        authenticated |= right;
        return right;
    }

    private boolean rename(byte[] word) {
        String text = new String(word, ISO_8859_1);
        boolean printable = text.chars().allMatch(c -> c >= '!' && c <= '~');
        if (printable) {
            name = text.isEmpty() ? null : text;
        }
        return printable;
    }

    private Step hello(List<byte[]> arguments) {
        OptionalLong version = arguments.isEmpty() ? OptionalLong.of(2) : Operation.integer(arguments.get(0));
        if (version.isEmpty()) {
            return Step.error("ERR Protocol version is not an integer or out of range");
        }
        if (version.getAsLong() != 2) {
            return Step.error("NOPROTO unsupported protocol version");
        }
        for (int i = 1; i < arguments.size(); i++) {
            String option = DataCommands.keyword(arguments.get(i));
            if (option.equals("auth") && i + 2 < arguments.size()) {
                if (!logIn(quoted(arguments.get(++i), QUOTED), arguments.get(++i))) {
                    return WRONG_PASSWORD;
                }
            } else if (!option.equals("setname") || i + 1 == arguments.size()) {
                return Step.error("ERR Syntax error in HELLO option '" + quoted(arguments.get(i), QUOTED) + "'");
            } else if (!rename(arguments.get(++i))) {
                return BAD_NAME;
            }
        }
        return authenticated
                ? Step.reply(greeting())
                : Step.error(
                        "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time");
    }

    private Reply greeting() {
        List<Reply> fields = new ArrayList<>(bulks("server", "earshot", "version", Service.REDIS_VERSION, "proto"));
        fields.addAll(List.of(Reply.integer(2), Reply.bulk("id"), Reply.integer(id)));
        fields.addAll(bulks("mode", "standalone", "role", "master", "modules"));
        fields.add(Reply.array(List.of()));
        return Reply.array(fields);
    }

    private static List<Reply> bulks(String... words) {
        return Stream.of(words).map(Reply::bulk).toList();
    }

    private static Step unknown(byte[] command, List<byte[]> arguments) {
        StringBuilder first = new StringBuilder();
        for (int i = 0; i < arguments.size() && first.length() < QUOTED; i++) {
            first.append("'" + quoted(arguments.get(i), QUOTED - first.length()) + "' ");
        }
        return Step.error("ERR unknown command '" + quoted(command, QUOTED) + "', with args beginning with: " + first);
    }

    private static Stream<String> keywords(List<byte[]> words) {
        return words.stream().map(DataCommands::keyword);
    }

    private static String quoted(byte[] word, int most) {
        return new String(word, 0, Math.min(most, word.length), ISO_8859_1);
    }
}
