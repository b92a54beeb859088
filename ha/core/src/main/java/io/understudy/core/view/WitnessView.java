package io.understudy.core.view;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;

/**
 * Whether the pair has a witness, and how far a change has come.
 *
 * @param phase PAIR, INVITED, ADDING, WITNESS or REMOVING
 * @param waitingFor what an unfinished change waits for; null if there is none
 */
public record WitnessView(String phase, @EnglishInJson Phrase waitingFor) {}
