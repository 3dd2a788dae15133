package dev.earshot.log.service.resp;

import static dev.earshot.log.service.resp.DataCommandParser.QUOTED;
import static dev.earshot.log.service.resp.DataCommandParser.quoted;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.earshot.log.service.kv.Glob;
import dev.earshot.log.service.kv.KeyValueOperation;
import dev.earshot.log.service.kv.RespReply;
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
final class RespSession {
    private static final String FULL = "OOM command not allowed when used memory > 'maxmemory'.";

    private static final String DISCARDED = "EXECABORT Transaction discarded because of: ";
    private static final RespRequestAction OK = RespRequestAction.reply(RespReply.OK);

    private static final RespRequestAction WRONG_PASSWORD =
            RespRequestAction.error("WRONGPASS invalid username-password pair or user is disabled.");
    private static final RespRequestAction BAD_NAME =
            RespRequestAction.error("ERR Client names cannot contain spaces, newlines or special characters.");

    private final KeyValueService service;
    private final byte[] password;
    private final long id;
    private boolean authenticated;
    private RedisTransaction transaction = new RedisTransaction();
    private boolean speaksResp3;
    private RespReply name = RespReply.NIL;

    RespSession(KeyValueService service, byte[] password, long id) {
        this.service = service;
        this.password = password;
        this.id = id;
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

    /** Whether it has watched keys or begun a transaction, whose size is not known until its end. */
    boolean isInTransaction() {
        return transaction.isOpen() || transaction.words() > 0;
    }

    RespRequestAction interpret(RespRequestReader.Request request) {
        List<byte[]> words = request.words();
        String command = DataCommandParser.keyword(words.get(0));
        List<byte[]> arguments = words.subList(1, words.size());
        return switch (command) {
            case "quit" -> new RespRequestAction.Last(RespReply.OK);
            // any web page can make a browser post to a loopback port
            case "post", "host:" ->
                new RespRequestAction.Last(RespReply.error("ERR Protocol error: this port does not serve HTTP"));
            default -> {
                RespRequestAction control = authenticated ? control(command, request) : null;
                if (control != null) {
                    yield control;
                }
                RespRequestAction step = ordinary(command, words.get(0), arguments);
                yield transaction.isOpen() ? transaction.queue(step, request) : step;
            }
        };
    }

    /** Null unless the request controls the transaction, and so is never queued. */
    private @Nullable RespRequestAction control(String command, RespRequestReader.Request request) {
        boolean isOpen = transaction.isOpen();
        if (request.words().size() > 1) {
            return switch (command) {
                case "watch" ->
                    isOpen
                            ? RespRequestAction.error("ERR WATCH inside MULTI is not allowed")
                            : transaction.watch(request);
                case "exec" -> discarded(RespRequestAction.arity(command));
                default -> null;
            };
        }
        return switch (command) {
            case "multi" -> {
                transaction.open();
                yield isOpen ? RespRequestAction.error("ERR MULTI calls can not be nested") : OK;
            }
            case "exec" ->
                !isOpen
                        ? RespRequestAction.error("ERR EXEC without MULTI")
                        : isFull() && transaction.grows() ? discarded(FULL) : ending(transaction.execution());
            case "discard" -> isOpen ? ending(OK) : RespRequestAction.error("ERR DISCARD without MULTI");
            case "unwatch" -> isOpen ? null : ending(OK);
            default -> null;
        };
    }

    private RespRequestAction discarded(String why) {
        return ending(RespRequestAction.error(DISCARDED + why));
    }

    private RespRequestAction ending(RespRequestAction step) {
        transaction = new RedisTransaction();
        return step;
    }

    private RespRequestAction ordinary(String command, byte[] spelt, List<byte[]> arguments) {
        return switch (command) {
            case "auth" -> arguments.isEmpty() ? RespRequestAction.wrongArity(command) : auth(arguments);
            case "hello" -> hello(arguments);
            default ->
                authenticated
                        ? authorised(command, spelt, arguments)
                        : RespRequestAction.error("NOAUTH Authentication required.");
        };
    }

    private RespRequestAction authorised(String command, byte[] spelt, List<byte[]> arguments) {
        RespRequestAction data = DataCommandParser.parse(command, arguments);
        if (data != null) {
            return data instanceof RespRequestAction.Stored stored && stored.grows() && isFull()
                    ? RespRequestAction.refusal(FULL)
                    : data;
        }
        int count = arguments.size();
        return switch (command) {
            case "ping" ->
                count > 1
                        ? RespRequestAction.wrongArityLater(command)
                        : RespRequestAction.reply(
                                count == 0 ? RespReply.line("+PONG") : RespReply.bulk(arguments.get(0)));
            case "echo" ->
                count == 1
                        ? RespRequestAction.reply(RespReply.bulk(arguments.get(0)))
                        : RespRequestAction.wrongArity(command);
            case "unwatch" -> count == 0 ? OK : RespRequestAction.wrongArity(command);
            case "multi", "discard", "watch" -> RespRequestAction.wrongArity(command);
            case "select" -> count == 1 ? select(arguments.get(0)) : RespRequestAction.wrongArity(command);
            case "info" ->
                new RespRequestAction.Local(
                        () -> text(service.info(keywords(arguments).toList())));
            case "command" ->
                count == 0 ? RespRequestAction.reply(RespReply.array(List.of())) : subcommand(command, arguments);
            case "client", "config" ->
                count == 0 ? RespRequestAction.wrongArity(command) : subcommand(command, arguments);
            default -> unknown(spelt, arguments);
        };
    }

    /** The error for a request that would add to a store that has filled since it was read; otherwise null. */
    @Nullable
    RespReply lateRefusal(RespRequestAction.Stored step) {
        return isFull() && step.grows()
                ? RespReply.error(step instanceof RedisTransaction ? DISCARDED + FULL : FULL)
                : null;
    }

    boolean isFull() {
        return service.store().usage().bytes() > service.maxBytes();
    }

    private RespReply text(String text) {
        String typed = "txt:" + text;
        return speaksResp3 ? RespReply.line("=" + typed.length() + "\r\n" + typed) : RespReply.bulk(text);
    }

    private RespReply map(List<RespReply> keysAndValues) {
        return speaksResp3
                ? RespReply.joined("%" + keysAndValues.size() / 2, keysAndValues)
                : RespReply.array(keysAndValues);
    }

    private static RespRequestAction help(String... forms) {
        return RespRequestAction.reply(RespReply.array(
                Stream.of(forms).map(form -> RespReply.line("+" + form)).toList()));
    }

    private RespRequestAction subcommand(String command, List<byte[]> words) {
        String both = command + "|" + DataCommandParser.keyword(words.get(0));
        List<byte[]> arguments = words.subList(1, words.size());
        int count = arguments.size();
        return switch (both) {
            case "command|docs" -> new RespRequestAction.Local(() -> map(List.of()));
            case "command|help" -> help("COMMAND", "COMMAND DOCS");
            case "config|help" -> help("CONFIG GET <pattern> [<pattern> ...]");
            case "client|help" ->
                help("CLIENT GETNAME", "CLIENT ID", "CLIENT SETINFO <option> <value>", "CLIENT SETNAME <name>");
            case "config|get" -> count > 0 ? configuration(arguments) : RespRequestAction.wrongArity(both);
            case "client|setinfo" -> count == 2 ? OK : RespRequestAction.wrongArity(both);
            case "client|setname" ->
                count != 1
                        ? RespRequestAction.wrongArity(both)
                        : isName(arguments.get(0))
                                ? new RespRequestAction.Local(() -> rename(arguments.get(0)))
                                : BAD_NAME;
            case "client|getname" ->
                count == 0 ? new RespRequestAction.Local(() -> name) : RespRequestAction.wrongArity(both);
            case "client|id" ->
                count == 0 ? RespRequestAction.reply(RespReply.integer(id)) : RespRequestAction.wrongArity(both);
            default ->
                RespRequestAction.refusal("ERR unknown subcommand '" + quoted(words.get(0), QUOTED) + "'. Try "
                        + command.toUpperCase(Locale.ROOT) + " HELP.");
        };
    }

    private RespRequestAction configuration(List<byte[]> names) {
        List<String> asked = keywords(names).toList();
        return new RespRequestAction.Local(() -> map(service.configuration().keySet().stream()
                .filter(key -> asked.stream().anyMatch(pattern -> Glob.matches(pattern, key)))
                .sorted()
                .flatMap(key -> Stream.of(key, service.configuration().get(key)))
                .map(RespReply::bulk)
                .toList()));
    }

    private static RespRequestAction select(byte[] index) {
        OptionalLong database = KeyValueOperation.integer(index);
        if (database.isEmpty()) {
            return RespRequestAction.reply(RespReply.NO_INTEGER);
        }
        return database.getAsLong() == 0 ? OK : RespRequestAction.error("ERR DB index is out of range");
    }

    private RespRequestAction auth(List<byte[]> arguments) {
        if (arguments.size() > 2) {
            return RespRequestAction.syntaxError();
        }
        String user = arguments.size() == 1 ? "default" : quoted(arguments.get(0), QUOTED);
        return logIn(user, arguments.get(arguments.size() - 1)) ? OK : WRONG_PASSWORD;
    }

    private boolean logIn(String user, byte[] given) {
        boolean right = user.equals("default") && MessageDigest.isEqual(given, password);
        authenticated |= right;
        return right;
    }

    private static boolean isName(byte[] word) {
        return new String(word, ISO_8859_1).chars().allMatch(c -> c >= '!' && c <= '~');
    }

    private RespReply rename(byte[] word) {
        name = word.length == 0 ? RespReply.NIL : RespReply.bulk(word);
        return RespReply.OK;
    }

    private RespRequestAction hello(List<byte[]> arguments) {
        OptionalLong version = arguments.isEmpty() ? OptionalLong.of(2) : KeyValueOperation.integer(arguments.get(0));
        if (version.isEmpty()) {
            return RespRequestAction.error("ERR Protocol version is not an integer or out of range");
        }
        if (version.getAsLong() != 2 && version.getAsLong() != 3) {
            return RespRequestAction.error("NOPROTO unsupported protocol version");
        }
        List<byte[]> names = new ArrayList<>();
        for (int i = 1; i < arguments.size(); i++) {
            String option = DataCommandParser.keyword(arguments.get(i));
            if (option.equals("auth") && i + 2 < arguments.size()) {
                if (!logIn(quoted(arguments.get(++i), QUOTED), arguments.get(++i))) {
                    return WRONG_PASSWORD;
                }
            } else if (!option.equals("setname") || i + 1 == arguments.size()) {
                return RespRequestAction.error(
                        "ERR Syntax error in HELLO option '" + quoted(arguments.get(i), QUOTED) + "'");
            } else if (isName(arguments.get(++i))) {
                names.add(arguments.get(i));
            } else {
                return BAD_NAME;
            }
        }
        return authenticated
                ? new RespRequestAction.Local(() -> {
                    names.forEach(this::rename);
                    speaksResp3 = arguments.isEmpty() ? speaksResp3 : version.getAsLong() == 3;
                    return greeting();
                })
                : RespRequestAction.error(
                        "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time");
    }

    private RespReply greeting() {
        List<RespReply> fields =
                new ArrayList<>(bulks("server", "earshot", "version", KeyValueService.REDIS_VERSION, "proto"));
        fields.addAll(List.of(RespReply.integer(speaksResp3 ? 3 : 2), RespReply.bulk("id"), RespReply.integer(id)));
        fields.addAll(bulks("mode", "standalone", "role", "master", "modules"));
        fields.add(RespReply.array(List.of()));
        return map(fields);
    }

    private static List<RespReply> bulks(String... words) {
        return Stream.of(words).map(RespReply::bulk).toList();
    }

    private static RespRequestAction unknown(byte[] command, List<byte[]> arguments) {
        StringBuilder first = new StringBuilder();
        for (int i = 0; i < arguments.size() && first.length() < QUOTED; i++) {
            first.append("'" + quoted(arguments.get(i), QUOTED - first.length()) + "' ");
        }
        return RespRequestAction.refusal(
                "ERR unknown command '" + quoted(command, QUOTED) + "', with args beginning with: " + first);
    }

    private static Stream<String> keywords(List<byte[]> words) {
        return words.stream().map(DataCommandParser::keyword);
    }
}
