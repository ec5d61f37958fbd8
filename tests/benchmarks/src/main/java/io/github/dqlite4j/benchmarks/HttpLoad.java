package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * Clients that save and read persons over HTTP, in a new table. Each stays with one
 * instance, and reads what it has saved last.
 */
final class HttpLoad implements Load {

	private final int readsPerSave;

	private final Connection checker;

	private final List<Client> clients = new ArrayList<>();

	private final AtomicInteger count = new AtomicInteger();

	private final LongAdder teams = new LongAdder();

	HttpLoad(StackWorkload workload, Applications applications) throws IOException, SQLException {
		this.readsPerSave = workload.readsPerSave();
		this.checker = Servers.connect(applications.url());
		Transaction.SAVE.createTables(this.checker);
		try (Statement statement = this.checker.createStatement()) {
			statement.execute("CREATE SEQUENCE IF NOT EXISTS person_seq START WITH 1 INCREMENT BY 50");
		}
		for (int client = 0; client < workload.clients(); client++) {
			this.clients.add(new Client(new HttpConnection(applications.port(client))));
		}
	}

	@Override
	public void operate(int client) throws IOException {
		this.clients.get(client).request();
	}

	@Override
	public void verify() throws SQLException {
		Transaction.SAVE.totals().verify(this.checker, this.count.get(), this.teams.sum());
	}

	@Override
	public void close() throws IOException, SQLException {
		for (Client client : this.clients) {
			client.connection.close();
		}
		this.checker.close();
	}

	private final class Client {

		private final HttpConnection connection;

		private int readsLeft;

		private String path = "";

		private String email = "";

		Client(HttpConnection connection) {
			this.connection = connection;
		}

		void request() throws IOException {
			if (this.readsLeft > 0) {
				this.readsLeft--;
				read();
			}
			else {
				this.readsLeft = HttpLoad.this.readsPerSave;
				save();
			}
		}

		private void save() throws IOException {
			int number = HttpLoad.this.count.incrementAndGet();
			int team = ThreadLocalRandom.current().nextInt(Transaction.TEAMS);
			this.email = Transaction.email(number);
			this.path = "/persons/" + this.connection.request("POST", "/persons",
					"{\"email\":\"" + this.email + "\",\"name\":\"Person " + number + "\",\"team\":" + team + "}");
			HttpLoad.this.teams.add(team);
		}

		private void read() throws IOException {
			String person = this.connection.request("GET", this.path, "");
			if (!person.contains(this.email)) {
				throw new IllegalStateException(this.path + " was saved with " + this.email + ", but is " + person);
			}
		}

	}

}
