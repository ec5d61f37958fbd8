package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the examples in Dolt's documentation, with the same SQL.
 */
@Tag("slow")
class WalkthroughTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void employeesAndTeamsCanBeCreatedTwice() throws SQLException {
		Connection connection = node.connect();
		employeesAndTeams(connection);
		run(connection, "drop table employees_teams", "drop table teams", "drop table employees",
				"call dolt_commit('-Am', 'Back to the beginning')",
				"call dolt_branch('-D', 'modifications', 'schema_changes')");
		assertThat(query(connection, "select name from dolt_branches")).containsExactly("main");
		employeesAndTeams(connection);
	}

	private void employeesAndTeams(Connection connection) throws SQLException {
		run(connection, """
				create table employees (id int, last_name varchar(255), first_name varchar(255), primary key(id))""",
				"create table teams (id int, team_name varchar(255), primary key(id))",
				"""
						create table employees_teams(team_id int, employee_id int, primary key(team_id, employee_id),
						foreign key (team_id) references teams(id), foreign key (employee_id) references employees(id))""",
				"call dolt_add('teams', 'employees', 'employees_teams')",
				"call dolt_commit('-m', 'Created initial schema')");
		assertThat(query(connection, "select message from dolt_log")).startsWith("Created initial schema")
			.endsWith("Initialize data repository");
		run(connection, """
				insert into employees values (0, 'Sehn', 'Tim'), (1, 'Hendriks', 'Brian'), (2, 'Son','Aaron'),
				(3, 'Fitzgerald', 'Brian')""", "insert into teams values (0, 'Engineering'), (1, 'Sales')", """
				insert into employees_teams(employee_id, team_id) values (0,0), (1,0), (2,0), (0,1), (3,1)""");
		assertThat(query(connection, "select * from dolt_status")).containsExactly("employees f modified",
				"employees_teams f modified", "teams f modified");
		assertThat(query(connection, """
				select to_id, to_last_name, from_id, diff_type from dolt_diff_employees
				where to_commit = 'WORKING' order by 1""")).containsExactly("0 Sehn null added",
				"1 Hendriks null added", "2 Son null added", "3 Fitzgerald null added");
		run(connection, "call dolt_commit('-am', 'Populated tables with data')");
		assertThat(query(connection, "select * from dolt_status")).isEmpty();
		assertThat(query(connection, "select table_name, message from dolt_diff limit 3")).containsExactly(
				"employees Populated tables with data", "employees_teams Populated tables with data",
				"teams Populated tables with data");

		run(connection, "drop table employees_teams");
		assertThat(query(connection, "select * from dolt_status")).containsExactly("employees_teams f deleted");
		run(connection, "call dolt_reset('--hard')");
		assertThat(query(connection, "select team_id, employee_id from employees_teams order by 1, 2"))
			.containsExactly("0 0", "0 1", "0 2", "1 0", "1 3");

		run(connection, "call dolt_checkout('-b','modifications')",
				"update employees SET first_name='Timothy' where first_name='Tim'",
				"insert INTO employees (id, first_name, last_name) values (4,'Daylon', 'Wilkins')",
				"insert into employees_teams(team_id, employee_id) values (0,4)",
				"delete from employees_teams where employee_id=0 and team_id=1",
				"call dolt_commit('-am', 'Modifications on a branch')", "call dolt_checkout('main')");
		assertThat(query(connection, "select name, latest_commit_message from dolt_branches"))
			.containsExactly("main Populated tables with data", "modifications Modifications on a branch");
		assertThat(query(connection, "select active_branch()")).containsExactly("main");
		assertThat(query(connection, "select first_name from employees where id in (0, 4) order by id"))
			.containsExactly("Tim");
		assertThat(query(connection,
				"select first_name from employees as of 'modifications' where id in (0, 4) order by id"))
			.containsExactly("Timothy", "Daylon");
		assertThat(query(connection, """
				select to_id, to_first_name, from_id, from_first_name, diff_type
				from dolt_diff('main', 'modifications', 'employees')""")).containsExactly("0 Timothy 0 Tim modified",
				"4 Daylon null null added");

		run(connection, "call dolt_checkout('-b', 'schema_changes')",
				"alter table employees add column start_date date", "update employees set start_date='2018-09-08'",
				"update employees set start_date='2021-04-19' where last_name='Fitzgerald'",
				"call dolt_commit('-am', 'Added start_date column to employees')", "call dolt_checkout('main')");
		assertThat(query(connection, "select * from dolt_status")).isEmpty();
		assertThat(query(connection, "call dolt_merge('schema_changes')")).singleElement()
			.asString()
			.endsWith(" 1 0 merge successful");
		assertThat(query(connection, "select * from employees order by id")).containsExactly("0 Sehn Tim 2018-09-08",
				"1 Hendriks Brian 2018-09-08", "2 Son Aaron 2018-09-08", "3 Fitzgerald Brian 2021-04-19");
		assertThat(query(connection, "call dolt_merge('modifications')")).singleElement()
			.asString()
			.endsWith(" 0 0 merge successful");
		assertThat(query(connection, "select * from employees order by id")).containsExactly(
				"0 Sehn Timothy 2018-09-08", "1 Hendriks Brian 2018-09-08", "2 Son Aaron 2018-09-08",
				"3 Fitzgerald Brian 2021-04-19", "4 Wilkins Daylon null");
		assertThat(query(connection,
				"""
						select first_name, last_name, team_name from employees
						join employees_teams on (employees.id=employees_teams.employee_id)
						join teams on (teams.id=employees_teams.team_id) where team_name='Engineering' order by employees.id"""))
			.containsExactly("Timothy Sehn Engineering", "Brian Hendriks Engineering", "Aaron Son Engineering",
					"Daylon Wilkins Engineering");
		assertThat(query(connection, """
				select first_name from dolt_history_employees where id=0 order by commit_date desc limit 3"""))
			.containsExactly("Timothy", "Tim", "Timothy");
		assertThat(query(connection,
				"""
						select to_first_name, from_first_name from dolt_diff_employees where (from_id=0 or to_id=0)
						and (to_first_name <> from_first_name or from_first_name is null) order by to_commit_date desc limit 2"""))
			.containsExactly("Timothy Tim", "Timothy Tim");
	}

	/**
	 * The statements of the article on SQLAlchemy, which has the branch in its URLs and
	 * no auto-commit.
	 */
	@Test
	void articleOnSqlAlchemyRunsTwice() throws SQLException {
		for (int round = 0; round < 2; round++) {
			Connection main = node.connect("/main");
			main.setAutoCommit(false);
			String first = query(main, "SELECT dolt_log.commit_hash FROM dolt_log ORDER BY dolt_log.date ASC LIMIT 1")
				.get(0);
			work(main, "CALL DOLT_RESET('--hard', '" + first + "')");
			for (String name : query(main,
					"SELECT dolt_branches.name FROM dolt_branches WHERE dolt_branches.name != 'main'")) {
				work(main, "CALL DOLT_BRANCH('-D', '" + name + "')");
			}
			createEmployees(main);
			changeEmployeesOnBranches(main);
			assertThat(query(main, "CALL DOLT_MERGE('modify_data')").get(0)).endsWith(" 1 0 merge successful");
			assertThat(query(main, "CALL DOLT_MERGE('modify_schema')").get(0)).endsWith(" 0 0 merge successful");
			assertThat(query(main,
					"""
							SELECT teams.name, first_name, start_date FROM employees
							JOIN employees_teams ON employees.id = employee_id JOIN teams ON teams.id = team_id ORDER BY 1, employees.id"""))
				.containsExactly("Engineering Timothy 2018-08-06", "Engineering Brian 2018-08-06",
						"Engineering Aaron 2018-08-06", "Engineering Daylon null", "Sales Brian 2021-04-19");
		}
	}

	private static void work(Connection connection, String... statements) throws SQLException {
		run(connection, statements);
		connection.commit();
	}

	private static void commit(Connection connection, String author, String message) throws SQLException {
		work(connection, "CALL DOLT_ADD('-A')",
				"CALL DOLT_COMMIT('--skip-empty', '--author', '" + author + "', '-m', '" + message + "')");
	}

	private void createEmployees(Connection main) throws SQLException {
		work(main,
				"CREATE TABLE employees (id INTEGER NOT NULL, last_name VARCHAR(255), first_name VARCHAR(255), PRIMARY KEY (id))",
				"CREATE TABLE teams (id INTEGER NOT NULL, name VARCHAR(255), PRIMARY KEY (id))", """
						CREATE TABLE employees_teams (employee_id INTEGER NOT NULL, team_id INTEGER NOT NULL,
						PRIMARY KEY (employee_id, team_id), FOREIGN KEY(employee_id) REFERENCES employees (id),
						FOREIGN KEY(team_id) REFERENCES teams (id))""");
		assertThat(query(main, "show tables")).containsExactly("employees", "employees_teams", "teams");
		commit(main, "Tim <tim@example.com>", "Created tables");
		work(main, """
				INSERT INTO employees VALUES (0, 'Sehn', 'Tim'), (1, 'Hendriks', 'Brian'), (2, 'Son', 'Aaron'),
				(3, 'Fitzgerald', 'Brian')""", "INSERT INTO teams VALUES (0, 'Engineering'), (1, 'Sales')",
				"INSERT INTO employees_teams VALUES (0, 0), (1, 0), (2, 0), (0, 1), (3, 1)");
		assertThat(query(main, "SELECT * FROM dolt_diff_employees WHERE dolt_diff_employees.to_commit = 'WORKING'"))
			.hasSize(4);
		commit(main, "Aaron <aaron@example.com>", "Inserted data into tables");
		work(main, "DROP TABLE employees_teams");
		assertThat(query(main, "SELECT table_name, status FROM dolt_status"))
			.containsExactly("employees_teams deleted");
		assertThat(query(main, "show tables")).containsExactly("employees", "teams");
		work(main, "CALL DOLT_RESET('--hard')");
		assertThat(query(main, "show tables")).hasSize(3);
	}

	private void changeEmployeesOnBranches(Connection main) throws SQLException {
		work(main, "CALL DOLT_BRANCH('modify_data')", "CALL DOLT_BRANCH('modify_schema')");
		Connection data = node.connect("/modify_data");
		data.setAutoCommit(false);
		assertThat(query(data, "select active_branch()")).containsExactly("modify_data");
		work(data, "UPDATE employees SET first_name = 'Timothy' WHERE employees.first_name = 'Tim'",
				"INSERT INTO employees VALUES (4, 'Wilkins', 'Daylon')", "INSERT INTO employees_teams VALUES (4, 0)",
				"DELETE FROM employees_teams WHERE employee_id = 0 AND team_id = 1");
		commit(data, "Brian <brian@example.com>", "Modified data on branch");
		Connection schema = node.connect("/modify_schema");
		schema.setAutoCommit(false);
		work(schema, "alter table employees add column start_date date");
		work(schema, "UPDATE employees SET start_date = '2018-08-06' WHERE id < 3",
				"UPDATE employees SET start_date = '2021-04-19' WHERE last_name = 'Fitzgerald'");
		assertThat(query(schema, "SELECT table_name, status FROM dolt_status")).containsExactly("employees modified");
		assertThat(query(schema,
				"SELECT from_start_date, to_start_date FROM dolt_diff_employees WHERE to_commit = 'WORKING'"))
			.containsExactlyInAnyOrder("null 2018-08-06", "null 2018-08-06", "null 2018-08-06", "null 2021-04-19");
		commit(schema, "Tim <tim@example.com>", "Modified schema on branch");
	}

	/**
	 * The statements of the models in the article on Django.
	 */
	@Test
	void articleOnDjangoRuns() throws SQLException {
		Connection connection = node.connect();
		String commit = "SELECT dolt_commit('--all', '--force', '--message', '%s', '--author', 'Andy <a@example.com>') "
				+ "FROM dual;";
		run(connection, "CREATE TABLE person (id char(32) NOT NULL PRIMARY KEY, first_name text, last_name text)",
				"INSERT INTO person VALUES ('1', 'Andy', 'A')", "SELECT dolt_add('.') FROM dual;",
				commit.formatted("A person"),
				"INSERT INTO dolt_branches (name,hash) VALUES ('feature',hashof('main'));",
				"SELECT dolt_checkout('feature') FROM dual;", "UPDATE person SET first_name = 'Andrew'",
				commit.formatted("First name"));
		assertThat(query(connection, "SELECT name FROM dolt_branches WHERE name = active_branch();"))
			.containsExactly("feature");
		run(connection, "SELECT dolt_checkout(\"main\") FROM dual;", "UPDATE person SET last_name = 'Arthur'",
				commit.formatted("Last name"), "SELECT dolt_merge('feature') FROM dual;");
		assertThat(query(connection, "SELECT active_branch() FROM dual;")).containsExactly("main");
		assertThat(query(connection, "SELECT first_name, last_name FROM person")).containsExactly("Andrew Arthur");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(connection, commit.formatted("merged")))
			.withMessageStartingWith("Nothing to commit");
	}

	@Test
	void changesOfDifferentColumnsAreMerged() throws SQLException {
		Connection connection = node.connect();
		for (int i = 0; i < 2; i++) {
			run(connection, "drop table if exists people",
					"create table people (id int primary key, first_name text, last_name text)",
					"insert into people values (1, 'Tim', 'Sehn')", "call dolt_commit('-Am', 'A person')",
					"call dolt_checkout('-b', 'feature" + i + "')",
					"update people set first_name = 'Timothy' where id = 1", "call dolt_commit('-am', 'First name')",
					"call dolt_checkout('main')", "update people set last_name = 'Sehnson' where id = 1",
					"call dolt_commit('-am', 'Last name')", "call dolt_merge('feature" + i + "')");
			assertThat(query(connection, "select * from people")).containsExactly("1 Timothy Sehnson");
			assertThat(query(connection, "select message from dolt_log limit 1"))
				.containsExactly("Merge branch 'feature" + i + "' into main");
		}
	}

}
