/** The site's directory, which is asked for users whom the tables do not have. */
package io.understudy.aaa.directory;
