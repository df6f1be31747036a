package io.annulus.spi.ring;

/** The agreed value in which the repair bundle records each attempt at a backup. A recorded restore ends its series. */
public final class BackupSeries {

    public static final String NAME = "backup";

    private BackupSeries() {}
}
