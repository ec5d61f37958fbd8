# Values of columns declared as BOOLEAN, DATE, DATETIME or TIMESTAMP are sent with their actual type.
#
# Before, NULL was sent as 0 or an empty text, and a value of another type, which SQLite allows in any column, ended the process
# that read it. Values of the expected types are sent as before.
change 'src/query.c', qr/if \(column_type_name != NULL\K(?=\))/, ' && type != SQLITE_NULL && type != SQLITE_FLOAT && type != SQLITE_BLOB';
change 'src/query.c', qr/"BOOLEAN"\) == 0\K(?=\))/, ' && type == SQLITE_INTEGER';
1;
