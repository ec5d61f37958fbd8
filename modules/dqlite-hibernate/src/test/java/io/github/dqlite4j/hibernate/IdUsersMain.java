package io.github.dqlite4j.hibernate;

import java.util.Map;

/**
 * Runs {@link IdUsers} in a separate process. They start after a line on standard input.
 */
final class IdUsersMain {

	static final String DONE = "done ";

	private IdUsersMain() {
	}

	/**
	 * Insert entities, and print their IDs.
	 * @param args the URL, the number of threads and the number of transactions
	 */
	public static void main(String[] args) throws Exception {
		try (TestDatabase database = new TestDatabase(args[0])) {
			IdUsers users = new IdUsers(
					database.build("validate", Map.of("hibernate.connection.pool_size", "20"), IdUsers.ENTITIES));
			System.out.println("ready");
			if (System.in.read() < 0) {
				return;
			}
			System.out
				.println(DONE + String.join(" ", users.run(Integer.parseInt(args[1]), Integer.parseInt(args[2]))));
		}
	}

}
