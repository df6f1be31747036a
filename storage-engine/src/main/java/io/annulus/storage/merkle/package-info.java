/** The stored leaves of Merkle trees. */
package io.annulus.storage.merkle;
