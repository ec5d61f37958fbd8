# FTS5 frees the message of the error if it can't join two MATCH conditions.
#
# Each such query leaked it.
change 'ext/fts5/fts5_expr.c', qr/(?=    sqlite3_free\(p2->apExprPhrase\);)/, "    sqlite3_free(sParse.zErr);\n";
1;
