package io.annulus.replication.osgi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclarationsTest {

    @Test
    void rightDeclarationsAreNoMistakes() {
        List<String> pids = List.of("annulus.keyspace~my-orders", "annulus.client~shop", "annulus.repair");

        assertEquals(List.of(), Declarations.mistakes("bundle shop", pids, true));
    }

    @ParameterizedTest
    @CsvSource({
        "annulus.keyspace-orders, annulus.keyspace~orders",
        "annulus.keyspace.orders, annulus.keyspace~orders",
        "annulus.Keyspaces~orders, annulus.keyspace~orders",
        "annulus.keyspace, annulus.keyspace~NAME",
        "annulus.client-shop, annulus.client~shop"
    })
    void aWrongNameIsReportedWithTheRightOne(String pid, String meant) {
        assertEquals(
                List.of("The declaration " + pid + " of bundle shop has no effect: in a bundle it must be named "
                        + meant + "."),
                Declarations.mistakes("bundle shop", List.of(pid), true));
    }

    @Test
    void aMissingRequirementIsReported() {
        List<String> mistakes = Declarations.mistakes("bundle shop", List.of("annulus.keyspace~orders"), false);

        assertTrue(mistakes.get(0).contains("@Requirement"), mistakes::toString);
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
                    true, <reference name='k' interface='io.annulus.api.Keyspace' parameter='0'/>
                    true, <bp:reference id="k" interface="io.annulus.api.Keyspace"/>
                    false, <reference interface='io.annulus.api.Keyspace' target='(kv.keyspace=a)'/>
                    false, <reference filter='(kv.keyspace=a)' interface='io.annulus.api.Keyspace'/>
                    false, <reference interface='io.annulus.api.Keyspace' cardinality='0..n'/>
                    false, <reference-list interface='io.annulus.api.Keyspace'/>
                    false, <reference interface='io.annulus.api.Annulus'/>
                    false, <!-- <reference interface='io.annulus.api.Keyspace'/> -->
                    false, <property name='k.target' value='(kv.keyspace=a)'/><reference name='k' interface='io.annulus.api.Keyspace'/>
                    """)
    void onlyASingleReferenceWithoutAFilterIsLeftToChance(boolean expected, String xml) {
        assertEquals(expected, BundleFiles.hasUnfilteredReference(xml, Keyspace.class));
    }
}
