/** Runs a scheduled job on one node of the cluster. */
package org.example.job;
