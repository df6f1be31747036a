package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.annulus.resp.Command.Access;
import io.annulus.resp.Command.Scope;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The table of supported commands. */
final class Commands {
    private static final List<Command> ALL = List.of(
            read("GET", call -> ReadCommands.get(call, call.key())),
            read("STRLEN", ReadCommands::length),
            read("TYPE", ReadCommands::type),
            read("TTL", call -> ReadCommands.ttl(call, 1000)),
            read("PTTL", call -> ReadCommands.ttl(call, 1)),
            new Command("MGET", -2, Access.READ, Scope.ALL_KEYS, ReadCommands::getAll),
            new Command("EXISTS", -2, Access.READ, Scope.ALL_KEYS, ReadCommands::count),
            new Command("SCAN", -2, Access.READ, Scope.EVERYTHING, ScanCommands::scan),
            new Command("KEYS", 2, Access.READ, Scope.EVERYTHING, ScanCommands::keys),
            new Command("DEL", -2, Access.WRITE, Scope.ALL_KEYS, WriteCommands::delete),
            new Command("UNLINK", -2, Access.WRITE, Scope.ALL_KEYS, WriteCommands::delete),
            write("SET", -3, WriteCommands::set),
            write("SETEX", 4, call -> WriteCommands.setExpiring(call, 1000)),
            write("PSETEX", 4, call -> WriteCommands.setExpiring(call, 1)),
            write("SETNX", 3, WriteCommands::setIfAbsent),
            write("GETSET", 3, WriteCommands::getAndSet),
            write("GETDEL", 2, WriteCommands::getAndDelete),
            write("DELIFEQ", 3, WriteCommands::deleteIfEqual),
            write("EXPIRE", -3, call -> WriteCommands.expire(call, 1000)),
            write("PEXPIRE", -3, call -> WriteCommands.expire(call, 1)),
            write("EXPIREAT", -3, call -> WriteCommands.expireAt(call, 1000)),
            write("PEXPIREAT", -3, call -> WriteCommands.expireAt(call, 1)),
            write("PERSIST", 2, EditCommands::persist),
            write("INCR", 2, call -> EditCommands.add(call, 1)),
            write("DECR", 2, call -> EditCommands.add(call, -1)),
            write("INCRBY", 3, call -> EditCommands.add(call, Words.integer(call.word(2)))),
            write("DECRBY", 3, EditCommands::subtract),
            write("INCRBYFLOAT", 3, EditCommands::addFloat),
            new Command("PING", -1, Access.USER, Scope.NOTHING, call -> completedFuture(ClientCommands.ping(call))),
            new Command("ECHO", 2, Access.USER, Scope.NOTHING, call -> completedFuture(Reply.of(call.word(1)))),
            local("HELLO", -1, Access.ANYONE, ClientCommands::hello),
            local("AUTH", -2, Access.ANYONE, ClientCommands::auth),
            local("QUIT", -1, Access.ANYONE, ClientCommands::quit),
            local("SELECT", 2, Access.USER, ClientCommands::select),
            local("CLIENT", -2, Access.USER, ClientCommands::client),
            local("INFO", -1, Access.USER, ClientCommands::info),
            local("COMMAND", -1, Access.USER, Commands::describe),
            local("ANNULUS.CONSISTENCY", 3, Access.USER, ClientCommands::consistency),
            local("ANNULUS.RECEIPT", 1, Access.USER, ClientCommands::receipt));

    private static final Map<String, Command> BY_NAME =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Command::name, command -> command));

    /** The memory of one entry in the reply to COMMAND. */
    private static final int DESCRIPTION_BYTES = 512;

    private Commands() {}

    /** The command that the words name or, if the client cannot run it, one that replies with the reason. */
    static Command resolve(List<byte[]> words, ClientState client) {
        String name = Words.keyword(words.get(0));
        Command command = BY_NAME.get(name);
        if (client.user.isEmpty() && (command == null || command.access() != Access.ANYONE)) {
            return refusing(new Refusal("NOAUTH Authentication required."));
        }
        if (command == null) {
            client.isInTransaction =
                    name.equals("MULTI") || client.isInTransaction && !name.equals("EXEC") && !name.equals("DISCARD");
            return refusing(Unsupported.refusal(name));
        }
        // Clients send a whole transaction before they read the refusal of its MULTI.
        if (client.isInTransaction && command.access() != Access.ANYONE) {
            return refusing(new Refusal(
                    "ERR " + name + " was not applied because it follows a refused MULTI. Send DISCARD first."));
        }
        try {
            command.check(words, client);
            return command;
        } catch (Refusal refusal) {
            return refusing(refusal);
        }
    }

    static Command refusing(Refusal refusal) {
        return new Command("", -1, Access.ANYONE, Scope.NOTHING, call -> failedFuture(refusal));
    }

    private static Command read(String name, Function<Call, CompletionStage<Reply>> handler) {
        return new Command(name, 2, Access.READ, Scope.FIRST_KEY, handler);
    }

    private static Command write(String name, int arity, Function<Call, CompletionStage<Reply>> handler) {
        return new Command(name, arity, Access.WRITE, Scope.FIRST_KEY, handler);
    }

    private static Command local(String name, int arity, Access access, Function<Call, Reply> handler) {
        return new Command(name, arity, access, Scope.EVERYTHING, call -> completedFuture(handler.apply(call)));
    }

    private static Reply describe(Call call) {
        String subcommand = call.words.size() == 1 ? "INFO" : Words.keyword(call.word(1));
        List<String> names = call.words.size() > 2
                ? call.words.stream().skip(2).map(Words::keyword).toList()
                : ALL.stream().map(Command::name).toList();
        call.reserve((long) names.size() * DESCRIPTION_BYTES);
        return switch (subcommand) {
            case "COUNT" -> Reply.of(ALL.size());
            case "LIST" ->
                Reply.array(ALL.stream().map(Command::lowerName).map(Reply::of).toList());
            case "INFO" ->
                Reply.array(names.stream()
                        .map(name -> BY_NAME.containsKey(name) ? description(BY_NAME.get(name)) : Reply.NULL)
                        .toList());
            default ->
                throw new Refusal("ERR unknown subcommand '" + subcommand + "'. COMMAND has COUNT, LIST and INFO.");
        };
    }

    private static Reply description(Command command) {
        int firstKey = command.scope() == Scope.FIRST_KEY || command.scope() == Scope.ALL_KEYS ? 1 : 0;
        List<Reply> flags = command.usesKeyspace()
                ? List.of(Reply.status(command.access() == Access.WRITE ? "write" : "readonly"))
                : List.of();
        Reply none = Reply.array(List.of());
        return Reply.array(List.of(
                Reply.of(command.lowerName()),
                Reply.of(command.arity()),
                Reply.array(flags),
                Reply.of(firstKey),
                Reply.of(command.scope() == Scope.ALL_KEYS ? -1 : firstKey),
                Reply.of(firstKey),
                none,
                none,
                none,
                none));
    }
}
