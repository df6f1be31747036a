package io.annulus.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.shell.CommandException;
import io.annulus.shell.osgi.GogoConsole;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrailingOptionsTest extends CommandFixture {

    @Test
    void aPutTakesOptionsAfterItsValue() throws Exception {
        assertTrue(put("a b -k default --json --racks=2").startsWith("{\"keyspace\":\"default\",\"key\":\"a\""));
        assertEquals(List.of("put a=b"), node.keyspace.asked);
        assertEquals(2, node.keyspace.lastWrite.spread().domains());
    }

    @Test
    void everyCommandHasRoomForOptionsAfterItsArguments() {
        Stream.concat(EmbeddedCommands.ALL.stream(), Stream.of(SetCommand.class, EventsCommand.class))
                .forEach(command -> Stream.<Class<?>>iterate(command, Objects::nonNull, Class::getSuperclass)
                        .flatMap(type -> Stream.of(type.getDeclaredFields()))
                        .map(field -> field.getAnnotation(Argument.class))
                        .filter(Objects::nonNull)
                        .max(Comparator.comparingInt(Argument::index))
                        .ifPresent(last -> assertTrue(last.multiValued(), command.getName())));
    }

    @Test
    void textsAndFlagsAreSet() throws Exception {
        RegionCommand command =
                Typed.line(new RegionCommand(), "add west --as east --accept-old-data --gateways=a:1,b:2");
        assertEquals(
                List.of("west", "east", true, "a:1,b:2"),
                List.of(command.region, command.ownName, command.acceptsOldData, command.gateways));
    }

    @Test
    void anOptionIsNoOptionalArgument() throws Exception {
        BackupCommand backup = Typed.line(new BackupCommand(), "-k a restore -k b -k c");
        assertNull(backup.path);
        assertEquals(List.of("a", "b", "c"), backup.keyspaces);
        assertEquals("-1", Typed.line(new SetCommand(), "annulus.repair key -1 --for 1m").value);
    }

    @Test
    void optionsEndAListOfNames() throws Exception {
        RemoveCommand remove = Typed.line(new RemoveCommand(), "n2 n3 --commit --wait");
        assertEquals(List.of("n2", "n3"), remove.dead);
        assertTrue(remove.commit && remove.follow);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-5", "--unknown", "-"})
    void aValueMayBeginWithADash(String value) throws Exception {
        put("a " + value + " -w one");
        assertEquals(List.of("put a=" + value), node.keyspace.asked);
    }

    @Test
    void aValueThatLooksLikeAnOptionIsStoredWithANote() throws Exception {
        assertTrue(put("a --if-absent").contains("'--if-absent' was taken as the value"));
        assertEquals(List.of("put a=--if-absent"), node.keyspace.asked);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a -k default    | '-k' is an option, but stands in the place of the argument 'value'
            a -j --hex      | '-j' is an option, but stands in the place of the argument 'value'
            a b c           | Unexpected argument 'c'
            a b -j c        | Unexpected argument 'c'
            a b --jason     | '--jason' is not an option
            a b -k          | -k needs a value
            a b --hex=false | --hex takes no value
            a b --racks two | --racks needs a whole number
            """)
    void aMistakeIsNamedAndNothingIsWritten(String line, String expected) {
        String message = assertThrows(CommandException.class, () -> put(line)).getMessage();
        assertTrue(message.startsWith(expected), message);
        assertEquals(List.of(), node.keyspace.asked);
    }

    private String put(String line) throws Exception {
        return GogoConsole.headless(node.node()).run(Typed.parsed(new PutCommand(), line.split(" ")), "command");
    }
}
