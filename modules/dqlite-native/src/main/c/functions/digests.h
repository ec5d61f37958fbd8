#ifndef DQLITE4J_DIGESTS_H
#define DQLITE4J_DIGESTS_H

/* MD5 (RFC 1321) in hexadecimal, and SHA-256 (FIPS 180-4) as bytes, of a blob or of the UTF-8 of any other value */

#include <sqlite3.h>

void sql_md5(sqlite3_context *context, sqlite3_value **arguments);
void sql_sha256(sqlite3_context *context, sqlite3_value **arguments);

#endif
