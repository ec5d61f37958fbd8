#ifndef DQLITE4J_TIME_SHORTCUTS_H
#define DQLITE4J_TIME_SHORTCUTS_H

/*
 * The shortcuts for the calendar. They read a time once, where the SQL of the driver's CalendarSql converts it for each field.
 * They leave to that SQL a time with an offset, the first and last year, and any field or unit that they don't know.
 *
 * The second argument is the table of a zone if the time is an instant to be shown there, and otherwise NULL.
 */

#include <sqlite3.h>

/* (time, zone, field) is extract, for the fields that are whole numbers. */
void quick_field(sqlite3_context *context, int count, sqlite3_value **arguments);

/* (time, zone, pattern) is to_char. */
void quick_format(sqlite3_context *context, int count, sqlite3_value **arguments);

/* (time, zone, unit, type) is date_trunc of a timestamp, an instant or a date. A date becomes an instant of the zone. */
void quick_truncate(sqlite3_context *context, int count, sqlite3_value **arguments);

/* (time, zone) is the cast of an instant to a date. */
void quick_date(sqlite3_context *context, int count, sqlite3_value **arguments);

/* (date, date) is the first less the second, for two in their stored form. */
void quick_days(sqlite3_context *context, int count, sqlite3_value **arguments);

/* (time) is whether a timestamp in its stored form has a Z. */
void quick_has_zone(sqlite3_context *context, int count, sqlite3_value **arguments);

#endif
