# A query fails if a text of its result contains U+0000.
#
# That character ends a text in the protocol, so the client got only the part before it.
include 'src/query.c', 'hooks/clients/whole_text.h';
change 'src/query.c', qr/(?=\t\trc = \w+\(stmt, buffer, column_count)/, "\t\tconst size_t row = buffer__offset(buffer);\n";
change 'src/query.c', qr/\t\trc = \w+\(stmt, buffer, column_count.*\n\K/, "\t\trc = rc == SQLITE_OK ? whole_text_check(stmt, buffer__cursor(buffer, row), column_count) : rc;\n";
1;
