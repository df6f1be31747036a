package io.annulus.spi.message;

/** A {@link ScanRequest} for which a client waits, so the budget for background work does not delay it. From feature level 5 on. */
public record ClientScanRequest(ScanRequest request) implements Message {
    @Override
    public Verb verb() {
        return Verb.CLIENT_SCAN_REQUEST;
    }
}
