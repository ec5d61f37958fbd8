package io.github.dqlite4j.sample.versions;

import java.util.List;

import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Versions;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.stereotype.Component;

/**
 * Runs new migrations on the other branches too, before the first request. Spring Boot
 * runs them only on the main one, but the entities need their columns on all.
 */
@Component
@ConditionalOnBooleanProperty("spring.datasource.dqlite.versions.enabled")
class BranchMigrations implements SmartInitializingSingleton {

	private final VersionsTemplate versions;

	private final Flyway flyway;

	BranchMigrations(VersionsTemplate versions, Flyway flyway) {
		this.versions = versions;
		this.flyway = flyway;
	}

	@Override
	public void afterSingletonsInstantiated() {
		for (String branch : otherBranches()) {
			try {
				this.versions.on(branch, this.flyway::migrate);
			}
			catch (FlywayException ex) {
				// a user of another instance may have deleted it meanwhile
				if (otherBranches().contains(branch)) {
					throw new FlywayException("The branch '" + branch + "' can't be migrated: " + ex.getMessage(), ex);
				}
			}
		}
	}

	private List<String> otherBranches() {
		return this.versions.execute(Versions::branches)
			.stream()
			.map(Branch::name)
			.filter((name) -> !name.equals(Versions.MAIN))
			.toList();
	}

}
