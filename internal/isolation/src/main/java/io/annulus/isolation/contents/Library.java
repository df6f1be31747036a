package io.annulus.isolation.contents;

/** A Maven artifact whose code is inside another artifact. The license is an SPDX expression. */
public record Library(String group, String name, String version, String license) {

    /** The package URL, as the CycloneDX Maven plugin writes it. */
    public String purl() {
        return "pkg:maven/" + group + "/" + name + "@" + version + "?type=jar";
    }
}
