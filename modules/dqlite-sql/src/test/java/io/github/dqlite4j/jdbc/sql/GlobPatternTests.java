package io.github.dqlite4j.jdbc.sql;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class GlobPatternTests {

	@ParameterizedTest
	@CsvSource({ "abc, abc", "a%, a*", "_b, ?b", "50\\%, 50%", "a\\_b, a_b", "\\\\, \\", "*, [*]", "?, [?]",
			"[a], [[]a]", "end\\, end\\", "\\*, [*]" })
	void likePatternIsTranslated(String like, String glob) {
		assertThat(GlobPattern.of(like, '\\')).isEqualTo(glob);
	}

}
