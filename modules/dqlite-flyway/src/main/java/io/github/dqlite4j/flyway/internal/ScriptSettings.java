package io.github.dqlite4j.flyway.internal;

import org.flywaydb.core.extensibility.ConfigurationExtension;
import org.jspecify.annotations.Nullable;

/**
 * The setting {@code flyway.dqlite.mysqlScripts}.
 */
public class ScriptSettings implements ConfigurationExtension {

	private boolean mysqlScripts;

	public boolean isMysqlScripts() {
		return this.mysqlScripts;
	}

	public void setMysqlScripts(boolean mysqlScripts) {
		this.mysqlScripts = mysqlScripts;
	}

	@Override
	public String getNamespace() {
		return "dqlite";
	}

	@Override
	public @Nullable String getConfigurationParameterFromEnvironmentVariable(String variable) {
		return null;
	}

}
