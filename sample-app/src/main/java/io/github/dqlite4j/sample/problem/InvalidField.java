package io.github.dqlite4j.sample.problem;

import java.util.Locale;

/**
 * An invalid field in a problem document.
 *
 * @param field the name of the field
 * @param message what is wrong with it
 */
record InvalidField(String field, String message) {

	/**
	 * Return a text such as "the first name must not be blank".
	 */
	String inWords() {
		return "the " + this.field.replaceAll("\\p{Lu}", " $0").toLowerCase(Locale.ROOT) + " " + this.message;
	}

}
