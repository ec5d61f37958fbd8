/* The planner knows that a LIMIT ends a scan (sqlite-edits/limit-costs.pl) */

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "sales.h"
#include "support/tests.h"

/* Reading all sales takes at least three steps for each. */
enum { FEW_STEPS = SALES / 4 };

static sqlite3 *db;

/* Returns the steps of a query, and adds its rows to a checksum. */
static int steps(const char *sql, unsigned *checksum)
{
	sqlite3_stmt *stmt;
	assert(sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) == SQLITE_OK);
	for (int i = 1; i <= sqlite3_bind_parameter_count(stmt); i++) {
		sqlite3_bind_int(stmt, i, 20);
	}
	*checksum = checksum_of_rows(stmt);
	const int result = sqlite3_stmt_status(stmt, SQLITE_STMTSTATUS_VM_STEP, 0);
	sqlite3_finalize(stmt);
	return result;
}

static void compare(const char *sql, int *with, int *without)
{
	unsigned expected;
	unsigned actual;
	run_sql(db, "SELECT dqlite_planner_edits('')");
	*without = steps(sql, &expected);
	run_sql(db, "SELECT dqlite_planner_edits('limit_costs,kept_plans')");
	*with = steps(sql, &actual);
	fprintf(stderr, "%d steps instead of %d: %s\n", *with, *without, sql);
	assert(actual == expected);
}

static void assert_ends_early(const char *sql)
{
	int with;
	int without;
	compare(sql, &with, &without);
	assert(with < FEW_STEPS && without > FEW_STEPS);
}

static void assert_no_worse(const char *sql)
{
	int with;
	int without;
	compare(sql, &with, &without);
	/* A limit that is a parameter takes a few steps to read. */
	assert(with <= without + 5);
}

TEST(page_of_a_common_value_ends_early)
{
	db = open_sales();
	assert_ends_early("SELECT * FROM sale WHERE state = 'done' ORDER BY made DESC LIMIT 20");
	assert_ends_early("SELECT * FROM sale WHERE state = 'done' ORDER BY made DESC, id DESC LIMIT ? OFFSET ?");
	assert_ends_early("SELECT * FROM sale WHERE state IN ('done', 'open') ORDER BY made, note LIMIT coalesce(?, -1)");
	assert_ends_early("SELECT * FROM sale WHERE state = 'done' ORDER BY made DESC NULLS FIRST, id LIMIT 20");
	assert_no_worse("SELECT * FROM sale WHERE state = 'done' AND (made, id) < (9000, 0) ORDER BY made DESC, id DESC LIMIT 20");
	assert_ends_early("SELECT max(made) FROM sale WHERE state = 'done'");
	sqlite3_close(db);
}

TEST(page_with_a_partly_indexed_order_ends_early)
{
	db = open_sales();
	assert_ends_early("SELECT * FROM sale ORDER BY made DESC, note, id LIMIT 20");
	/* Most rows tie. */
	assert_no_worse("SELECT * FROM sale WHERE customer < 20 ORDER BY state, note, id LIMIT 20");
	sqlite3_close(db);
}

TEST(page_of_a_join_ends_early)
{
	db = open_sales();
	assert_ends_early("SELECT * FROM sale s JOIN customer c ON c.id = s.customer WHERE c.country = 1 ORDER BY s.made, s.id LIMIT 20");
	assert_ends_early("SELECT * FROM sale s LEFT JOIN customer c ON c.id = s.customer WHERE s.state = 'done' ORDER BY s.made, s.id LIMIT ?");
	assert_ends_early("SELECT 1 FROM sale s CROSS JOIN customer c ON c.id = s.customer WHERE c.country = 1 LIMIT 1");
	assert_ends_early("SELECT s.id, count(*) FROM sale s JOIN customer c ON c.id = s.customer WHERE s.state = 'done'"
			  " GROUP BY s.id ORDER BY s.id DESC LIMIT 20");
	assert_ends_early("SELECT DISTINCT s.* FROM sale s JOIN customer c ON c.id = s.customer WHERE s.state = 'done'"
			  " ORDER BY s.made, s.id LIMIT 20");
	sqlite3_close(db);
}

TEST(rare_value_keeps_its_index)
{
	db = open_sales();
	assert_no_worse("SELECT * FROM sale WHERE state = 'lost' ORDER BY made DESC, id LIMIT 1");
	assert_no_worse("SELECT * FROM sale WHERE state IN ('lost', 'none') ORDER BY made DESC, id LIMIT 1");
	assert_no_worse("SELECT * FROM sale WHERE state = 'done' AND customer = -1 ORDER BY made DESC, id LIMIT 1");
	assert_no_worse("SELECT * FROM sale WHERE made BETWEEN 9000 AND 9001 ORDER BY id LIMIT 1");
	assert_no_worse("SELECT * FROM sale WHERE made = -1 OR customer = -1 ORDER BY id LIMIT 1");
	assert_no_worse("SELECT * FROM sale s JOIN customer c ON c.id = s.customer WHERE c.name GLOB 'x*' ORDER BY s.made, s.id LIMIT 1");
	assert_no_worse("SELECT * FROM sale s JOIN customer c ON c.id = s.customer WHERE c.name = 'x' ORDER BY s.made, s.id LIMIT 1");
	sqlite3_close(db);
}

TEST(what_reads_everything_keeps_its_plan)
{
	db = open_sales();
	assert_no_worse("SELECT * FROM sale WHERE state = 'open' ORDER BY made, id LIMIT 20 OFFSET 5000");
	assert_no_worse("SELECT * FROM sale WHERE state = 'open' ORDER BY made, id LIMIT -1 OFFSET 5");
	assert_no_worse("SELECT made, count(*) FROM sale WHERE state = 'open' GROUP BY made ORDER BY 2, 1 LIMIT 5");
	assert_no_worse("SELECT made FROM sale WHERE state = 'open' GROUP BY made HAVING count(*) > 9 ORDER BY made LIMIT 5");
	assert_no_worse("SELECT id, count(*) OVER () FROM sale WHERE state = 'open' ORDER BY made, id LIMIT 5");
	assert_no_worse("SELECT count(*) FROM sale s JOIN customer c ON c.id = s.customer WHERE c.country = 1 LIMIT 1");
	/* No row matches, so two scans would compare each sale with each customer. */
	assert_no_worse("SELECT * FROM sale s JOIN customer c ON c.country = s.note + 0.5 ORDER BY s.id LIMIT 1");
	sqlite3_close(db);
}
