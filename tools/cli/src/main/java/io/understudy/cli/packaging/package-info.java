/** Programs that {@code bin/package} runs. */
package io.understudy.cli.packaging;
