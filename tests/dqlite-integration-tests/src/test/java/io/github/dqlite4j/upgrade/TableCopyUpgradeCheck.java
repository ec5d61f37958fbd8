package io.github.dqlite4j.upgrade;

import java.net.URLClassLoader;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.List;
import java.util.Properties;

import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The previous driver uses a table with the {@code COPIED_} types of this one. Runs with
 * {@link UpgradeCheck}.
 */
class TableCopyUpgradeCheck {

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void bothDriversReadAndWriteACopy(boolean strict) throws Exception {
		String url = "jdbc:dqlite://" + this.nodes.single().address() + "/copies"
				+ ((strict && !UpgradeCheck.BEFORE_FOURTH_RELEASE) ? "?strict=true" : "");
		Sql.execute(url, "create table item (id int, price numeric(4,2), due date, ok boolean)",
				"insert into item values (1, 1.25, '2024-03-01', true)", "create table saved as select * from item");
		try (URLClassLoader loader = VersionsUpgradeCheck.previousClasses();
				Connection previous = ((Driver) loader.loadClass(DqliteDriver.class.getName())
					.getConstructor()
					.newInstance()).connect(url, new Properties());
				Connection current = DriverManager.getConnection(url)) {
			assertThat(
					Sql.number(previous, "select count(*) from pragma_table_info('saved') where type glob 'COPIED_*'"))
				.isEqualTo(3);
			Sql.execute(previous, "insert into saved values (2, 1000, '2024-03-02', true)",
					"update saved set price = 2.25 where price = 1000", "alter table saved add column note text");
			for (Connection connection : List.of(previous, current)) {
				try (Statement statement = connection.createStatement();
						ResultSet rows = statement
							.executeQuery("select price, due from saved where ok and price > 1 order by due")) {
					for (int id = 1; id <= 2; id++) {
						assertThat(rows.next()).isTrue();
						assertThat(rows.getBigDecimal(1)).isEqualByComparingTo(id + ".25");
						assertThat(rows.getObject(2, LocalDate.class)).isEqualTo(LocalDate.of(2024, 3, id));
					}
				}
			}
		}
	}

}
