/** A program that gets Annulus only through the published BOM. */
package org.example.consumer;
