package dev.earshot.cli.log.resp;

import static dev.earshot.cli.log.resp.DataCommands.QUOTED;
import static dev.earshot.cli.log.resp.DataCommands.quoted;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.earshot.cli.log.kv.Glob;
import dev.earshot.cli.log.kv.Operation;
import dev.earshot.cli.log.kv.Reply;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the requests of one connection. Its authentication and transaction change when a request is read, and its
 * name and protocol when the request is answered.
 */
final class Client {
    private static final String FULL = "OOM command not allowed when used memory > 'maxmemory'.";

    private static final String DISCARDED = "EXECABORT Transaction discarded because of: ";
    private static final Step OK = Step.reply(Reply.OK);

    private static final Step WRONG_PASSWORD =
            Step.error("WRONGPASS invalid username-password pair or user is disabled.");
    private static final Step BAD_NAME =
            Step.error("ERR Client names cannot contain spaces, newlines or special characters.");

    private final Service service;
    private final byte @Nullable [] password;
    private final long id;
    private boolean authenticated;
    private Transaction transaction = new Transaction();
    private boolean speaksResp3;
    private Reply name = Reply.NIL;

    Client(Service service, byte @Nullable [] password, long id) {
        this.service = service;
        this.password = password;
        this.id = id;
        this.authenticated = password == null;
    }

    boolean isAuthenticated() {
        return authenticated;
    }

    boolean speaksResp3() {
        return speaksResp3;
    }

    /** The bytes of its name, and of what it has watched and queued. */
    long held() {
        return name.size() + transaction.held();
    }

    Step interpret(RequestReader.Request request) {
        List<byte[]> words = request.words();
        String command = DataCommands.keyword(words.get(0));
        List<byte[]> arguments = words.subList(1, words.size());
        return switch (command) {
            case "quit" -> new Step.Last(Reply.OK);
            // any web page can make a browser post to a loopback port
            case "post", "host:" -> new Step.Last(Reply.error("ERR Protocol error: this port does not serve HTTP"));
            default -> {
                Step control = authenticated ? control(command, request) : null;
                if (control != null) {
                    yield control;
                }
                Step step = ordinary(command, words.get(0), arguments);
                yield transaction.isOpen() ? transaction.queue(step, request) : step;
            }
        };
    }

    /** Null unless the request controls the transaction, and so is never queued. */
    private @Nullable Step control(String command, RequestReader.Request request) {
        boolean isOpen = transaction.isOpen();
        if (request.words().size() > 1) {
            return switch (command) {
                case "watch" ->
                    isOpen ? Step.error("ERR WATCH inside MULTI is not allowed") : transaction.watch(request);
                case "exec" -> discarded(Step.arity(command));
                default -> null;
            };
        }
        return switch (command) {
            case "multi" -> {
                transaction.open();
                yield isOpen ? Step.error("ERR MULTI calls can not be nested") : OK;
            }
            case "exec" ->
                !isOpen
                        ? Step.error("ERR EXEC without MULTI")
                        : isFull() && transaction.grows() ? discarded(FULL) : ending(transaction.execution());
            case "discard" -> isOpen ? ending(OK) : Step.error("ERR DISCARD without MULTI");
            case "unwatch" -> isOpen ? null : ending(OK);
            default -> null;
        };
    }

    private Step discarded(String why) {
        return ending(Step.error(DISCARDED + why));
    }

    private Step ending(Step step) {
        transaction = new Transaction();
        return step;
    }

    private Step ordinary(String command, byte[] spelt, List<byte[]> arguments) {
        return switch (command) {
            case "auth" -> arguments.isEmpty() ? Step.wrongArity(command) : auth(arguments);
            case "hello" -> hello(arguments);
            default ->
                authenticated ? authorised(command, spelt, arguments) : Step.error("NOAUTH Authentication required.");
        };
    }

    private Step authorised(String command, byte[] spelt, List<byte[]> arguments) {
        Step data = DataCommands.parse(command, arguments);
        if (data != null) {
            return data instanceof Step.Stored stored && stored.grows() && isFull() ? Step.refusal(FULL) : data;
        }
        int count = arguments.size();
        return switch (command) {
            case "ping" ->
                count > 1
                        ? Step.wrongArityLater(command)
                        : Step.reply(count == 0 ? Reply.line("+PONG") : Reply.bulk(arguments.get(0)));
            case "echo" -> count == 1 ? Step.reply(Reply.bulk(arguments.get(0))) : Step.wrongArity(command);
            case "unwatch" -> count == 0 ? OK : Step.wrongArity(command);
            case "multi", "discard", "watch" -> Step.wrongArity(command);
            case "select" -> count == 1 ? select(arguments.get(0)) : Step.wrongArity(command);
            case "info" ->
                new Step.Local(() -> text(service.info(keywords(arguments).toList())));
            case "command" -> count == 0 ? Step.reply(Reply.array(List.of())) : subcommand(command, arguments);
            case "client", "config" -> count == 0 ? Step.wrongArity(command) : subcommand(command, arguments);
            default -> unknown(spelt, arguments);
        };
    }

    /** The error for a request that would add to a store that has filled since it was read; otherwise null. */
    @Nullable
    Reply lateRefusal(Step.Stored step) {
        return isFull() && step.grows() ? Reply.error(step instanceof Transaction ? DISCARDED + FULL : FULL) : null;
    }

    boolean isFull() {
        return service.store().usage().bytes() > service.maxBytes();
    }

    private Reply text(String text) {
        String typed = "txt:" + text;
        return speaksResp3 ? Reply.line("=" + typed.length() + "\r\n" + typed) : Reply.bulk(text);
    }

    private Reply map(List<Reply> keysAndValues) {
        return speaksResp3 ? Reply.joined("%" + keysAndValues.size() / 2, keysAndValues) : Reply.array(keysAndValues);
    }

    private static Step help(String... forms) {
        return Step.reply(
                Reply.array(Stream.of(forms).map(form -> Reply.line("+" + form)).toList()));
    }

    private Step subcommand(String command, List<byte[]> words) {
        String both = command + "|" + DataCommands.keyword(words.get(0));
        List<byte[]> arguments = words.subList(1, words.size());
        int count = arguments.size();
        return switch (both) {
            case "command|docs" -> new Step.Local(() -> map(List.of()));
            case "command|help" -> help("COMMAND", "COMMAND DOCS");
            case "config|help" -> help("CONFIG GET <pattern> [<pattern> ...]");
            case "client|help" ->
                help("CLIENT GETNAME", "CLIENT ID", "CLIENT SETINFO <option> <value>", "CLIENT SETNAME <name>");
            case "config|get" -> count > 0 ? configuration(arguments) : Step.wrongArity(both);
            case "client|setinfo" -> count == 2 ? OK : Step.wrongArity(both);
            case "client|setname" ->
                count != 1
                        ? Step.wrongArity(both)
                        : isName(arguments.get(0)) ? new Step.Local(() -> rename(arguments.get(0))) : BAD_NAME;
            case "client|getname" -> count == 0 ? new Step.Local(() -> name) : Step.wrongArity(both);
            case "client|id" -> count == 0 ? Step.reply(Reply.integer(id)) : Step.wrongArity(both);
            default ->
                Step.refusal("ERR unknown subcommand '" + quoted(words.get(0), QUOTED) + "'. Try "
                        + command.toUpperCase(Locale.ROOT) + " HELP.");
        };
    }

    private Step configuration(List<byte[]> names) {
        List<String> asked = keywords(names).toList();
        return new Step.Local(() -> map(service.configuration().keySet().stream()
                .filter(key -> asked.stream().anyMatch(pattern -> Glob.matches(pattern, key)))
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
            return Step.syntaxError();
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

    private static boolean isName(byte[] word) {
        return new String(word, ISO_8859_1).chars().allMatch(c -> c >= '!' && c <= '~');
    }

    private Reply rename(byte[] word) {
        name = word.length == 0 ? Reply.NIL : Reply.bulk(word);
        return Reply.OK;
    }

    private Step hello(List<byte[]> arguments) {
        OptionalLong version = arguments.isEmpty() ? OptionalLong.of(2) : Operation.integer(arguments.get(0));
        if (version.isEmpty()) {
            return Step.error("ERR Protocol version is not an integer or out of range");
        }
        if (version.getAsLong() != 2 && version.getAsLong() != 3) {
            return Step.error("NOPROTO unsupported protocol version");
        }
        List<byte[]> names = new ArrayList<>();
        for (int i = 1; i < arguments.size(); i++) {
            String option = DataCommands.keyword(arguments.get(i));
            if (option.equals("auth") && i + 2 < arguments.size()) {
                if (!logIn(quoted(arguments.get(++i), QUOTED), arguments.get(++i))) {
                    return WRONG_PASSWORD;
                }
            } else if (!option.equals("setname") || i + 1 == arguments.size()) {
                return Step.error("ERR Syntax error in HELLO option '" + quoted(arguments.get(i), QUOTED) + "'");
            } else if (isName(arguments.get(++i))) {
                names.add(arguments.get(i));
            } else {
                return BAD_NAME;
            }
        }
        return authenticated
                ? new Step.Local(() -> {
                    names.forEach(this::rename);
                    speaksResp3 = arguments.isEmpty() ? speaksResp3 : version.getAsLong() == 3;
                    return greeting();
                })
                : Step.error(
                        "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time");
    }

    private Reply greeting() {
        List<Reply> fields = new ArrayList<>(bulks("server", "earshot", "version", Service.REDIS_VERSION, "proto"));
        fields.addAll(List.of(Reply.integer(speaksResp3 ? 3 : 2), Reply.bulk("id"), Reply.integer(id)));
        fields.addAll(bulks("mode", "standalone", "role", "master", "modules"));
        fields.add(Reply.array(List.of()));
        return map(fields);
    }

    private static List<Reply> bulks(String... words) {
        return Stream.of(words).map(Reply::bulk).toList();
    }

    private static Step unknown(byte[] command, List<byte[]> arguments) {
        StringBuilder first = new StringBuilder();
        for (int i = 0; i < arguments.size() && first.length() < QUOTED; i++) {
            first.append("'" + quoted(arguments.get(i), QUOTED - first.length()) + "' ");
        }
        return Step.refusal(
                "ERR unknown command '" + quoted(command, QUOTED) + "', with args beginning with: " + first);
    }

    private static Stream<String> keywords(List<byte[]> words) {
        return words.stream().map(DataCommands::keyword);
    }
}
