/**
 * Class archives (class data sharing): what a virtual machine loads at its start, ready to be
 * mapped into memory. Made beside a running member; a start never waits for one or fails by it.
 */
package io.understudy.cli.archive;
