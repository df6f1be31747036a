package io.annulus.api.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.annulus.api.bulk.Cursor;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FeedCursorTest {
    private final FeedCursor whole = new FeedCursor(7, Map.of("n1", new FeedCursor.Position(5, 9)));

    @Test
    void wholeFeedKeepsTheTextThatTheLastReleaseReads() {
        assertEquals(
                "AgAAAAAAAAAHAm4xAAAAAAAAAAUAAAAAAAAACR2ibUo", whole.slice(0, 1).toString());
    }

    @Test
    void sliceOfFormat9IsReadAndWritten() {
        String frozen = "AwAAAAAAAAAHAAAAAQAAAAQCbjEAAAAAAAAABQAAAAAAAAAJhgjQeg";
        assertEquals(frozen, whole.slice(1, 4).toString());
        assertEquals(whole.slice(1, 4), FeedCursor.parse(frozen));
        assertNotEquals(whole.slice(2, 4), FeedCursor.parse(frozen));
        assertEquals(Cursor.slice(1, 4), FeedCursor.parse(frozen).keys());
    }

    @Test
    void slicesThatDoNotExistAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> whole.slice(-1, 2));
        assertThrows(IllegalArgumentException.class, () -> whole.slice(0, 0));
        assertThrows(IllegalArgumentException.class, () -> whole.slice(0, 257));
        assertThrows(IllegalStateException.class, () -> whole.slice(0, 2).slice(0, 2));
    }
}
