# No statement runs on the thread that receives its request, and none is examined for that.
change 'src/dqlite4j/quick_statements.c', qr/return (?=g->handling && g->query != NULL)/, 'return false && ';
change 'src/dqlite4j/quick_statements.c', qr/return (?=sqlite3_column_count\(exec->stmt\) == 0)/, 'return false && ';
change 'src/dqlite4j/quick_statements.c', qr/if \((?=prepared != NULL && prepared->pace\.program == PROGRAM_UNKNOWN)/, 'if (false && ';
1;
