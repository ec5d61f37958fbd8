# Each value of a row is read and encoded once.
#
# Before, each value was read three times, with the declared type of its column, and its size and position in the message were
# computed in many small steps. Declared types are only checked in results that contain one of those that the protocol supports.
include 'src/query.c', 'hooks/clients/rows.h';
reveal 'src/query.c', 'value_type';
change 'src/query.c', qr/\/\* Append a single row .*?\n\}\n\n/s, '';
change 'src/query.c', qr/(?=\t\/\* Insert the rows\. \*\/)/, "\tconst bool declared = rows_have_declared_type(stmt, column_count);\n";
change 'src/query.c', qr/encode_row\(stmt, buffer, column_count\)/, 'rows_append(stmt, buffer, column_count, declared)';
1;
