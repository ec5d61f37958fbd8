#ifndef DQLITE4J_REGEX_MATCHER_H
#define DQLITE4J_REGEX_MATCHER_H

/*
 * Runs a regular expression that the driver has compiled (RegexProgram). The twin in Java is RegexMatcher.
 *
 * An instruction is three big-endian words of 32 bits: op, first, second. Instruction 0 is the header: LONGEST or SHORTEST,
 * the end of the code, and the number of groups.
 *
 *   CLASS        takes a character of the ascending RANGEs from first to before second
 *   RANGE        the code points from first to second
 *   START, END   go on only at that end of the text
 *   JUMP, FORK   go to first; FORK also to the next instruction
 *
 * A search follows all paths at once, so it never backtracks. The other instructions form a tree, by which the match is then
 * divided among the groups. "(a*)(.*)" is: LONGEST x, GROUP 1, the code of a*, x: GROUP 2, the code of .*
 *
 *   GROUP               the rest of this part is the group number first
 *   EITHER              a FORK whose left side, which ends with a JUMP, is preferred
 *   LONGEST, SHORTEST   the code before first takes as much, or as little, as the rest of this part allows
 *
 * Any client can send a program, so each index is checked, and steps and depth are limited.
 */

#include <sqlite3.h>

void sql_regexp_match(sqlite3_context *context, sqlite3_value **arguments);
void sql_regexp_split(sqlite3_context *context, sqlite3_value **arguments);
void sql_regexp_replace(sqlite3_context *context, sqlite3_value **arguments);

/* Whether there is a match. It reads the text once and can be interrupted, so it has no limit of steps. */
void sql_regexp_like(sqlite3_context *context, sqlite3_value **arguments);

#endif
