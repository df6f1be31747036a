/** The program of the script {@code backup-proof}. */
package io.annulus.itests.backup;
