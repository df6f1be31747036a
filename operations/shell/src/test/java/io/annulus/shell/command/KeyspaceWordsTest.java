package io.annulus.shell.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.shell.CommandException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The settings on the command lines that create and change keyspaces. */
class KeyspaceWordsTest {

    @Test
    void settingsAndOptionsMayFollowTheName() throws Exception {
        KeyspaceCreateCommand command =
                Typed.line(new KeyspaceCreateCommand(), "--copies 5 carts merge= feed=true --mode causal");

        assertEquals(Map.of("copies", "5", "merge", "", "feed", "true", "mode", "causal"), command.allSettings());
    }

    @Test
    void aKeyWithoutAValueOrWithTwoIsRefused() {
        assertThrows(CommandException.class, () -> KeyspaceWords.settings(List.of("feed")));
        assertThrows(CommandException.class, () -> KeyspaceWords.settings(List.of("feed=true", "feed=false")));
    }
}
