package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Follows the guide's migration on a branch.
 */
@Tag("slow")
class MigrationGuideTests {

	@TempDir
	Path scripts;

	@Test
	void scriptIsTriedReviewedAndRunOnMain() throws Exception {
		String section = Files.readString(Path.of("..", "docs", "versions.md"))
			.split("## Try a migration on a branch")[1];
		List<String> blocks = Pattern.compile("```sql\\n(.*?)```", Pattern.DOTALL)
			.matcher(section)
			.results()
			.map((block) -> block.group(1))
			.toList();
		String url = SharedNode.createDatabase();
		String main = url + "?versions=true";
		Files.writeString(this.scripts.resolve("V1__product.sql"), """
				CREATE TABLE product (id SERIAL PRIMARY KEY, name TEXT, price NUMERIC(10,2));
				INSERT INTO product (name, price) VALUES ('pen', 1.5), (NULL, 10);""");
		start(url);
		Files.writeString(this.scripts.resolve("V2__cents.sql"), blocks.get(0));
		execute(main, "CALL dolt_branch('cents')");
		start(url + "?branch=cents");
		execute(main, "INSERT INTO product (name, price) VALUES (NULL, 2.75)");
		assertThat(rows(main, blocks.get(1))).hasSize(2)
			.allSatisfy((row) -> assertThat(section).contains("| " + row.replaceAll("[ |]+", " | ") + " |"));
		String reference = Files.readString(Path.of("..", "docs", "versions-reference.md"));
		assertThatThrownBy(() -> execute(main, "CALL dolt_merge('cents')"))
			.satisfies((ex) -> assertThat(reference.replace("\n", " ")).contains(ex.getMessage()));
		start(url);
		execute(main, blocks.get(2));
		assertThat(rows(main, "SELECT price FROM product ORDER BY id")).containsExactly("150", "1000", "275");
	}

	private void start(String url) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
					DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
					DqliteVersionsAutoConfiguration.class, FlywayAutoConfiguration.class))
			.withPropertyValues("spring.datasource.url=" + url, "spring.datasource.dqlite.versions.enabled=true",
					"spring.flyway.locations=filesystem:" + this.scripts)
			.run((context) -> assertThat(context).hasNotFailed());
	}

}
