/** What a built-in service needs of the operating system: private files and child processes. */
package io.understudy.part.os;
