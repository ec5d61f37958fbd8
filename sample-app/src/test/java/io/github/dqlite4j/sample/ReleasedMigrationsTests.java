package io.github.dqlite4j.sample;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no released migration is edited. The sample would not start on the data of
 * that release any more. Each release adds its migrations here.
 */
class ReleasedMigrationsTests {

	@ParameterizedTest
	@CsvSource({ "migration/V1__create_tables.sql, 2091587924", "migration/V2__add_people.sql, -2059991121",
			"migration/V3__split_names.sql, -56830127", "cluster/V3_1__create_heartbeat.sql, 56365949" })
	void releasedMigrationIsUnchanged(String name, int checksum) throws IOException {
		// as Flyway computes it: without the ends of lines
		CRC32 crc = new CRC32();
		new ClassPathResource("db/" + name).getContentAsString(StandardCharsets.UTF_8)
			.lines()
			.forEach((line) -> crc.update(line.getBytes(StandardCharsets.UTF_8)));
		assertThat((int) crc.getValue()).as("%s was released: undo the edit, and add a migration", name)
			.isEqualTo(checksum);
	}

}
