package io.github.dqlite4j.liquibase;

import liquibase.change.custom.CustomTaskChange;
import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.resource.ResourceAccessor;

/**
 * A change that runs an action of the test.
 */
public class Interruption implements CustomTaskChange {

	static Runnable action = () -> {
	};

	@Override
	public void execute(Database database) {
		action.run();
	}

	@Override
	public String getConfirmationMessage() {
		return "Interrupted";
	}

	@Override
	public void setUp() {
	}

	@Override
	public void setFileOpener(ResourceAccessor resourceAccessor) {
	}

	@Override
	public ValidationErrors validate(Database database) {
		return new ValidationErrors();
	}

}
