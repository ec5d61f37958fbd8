# ATTACH is refused also if the name of its file is a parameter or an expression.
#
# SQLite then tells the authorizer no name, which passed for that of a temporary file. The connection could read any database of the
# node, and a write through the attachment left that database locked.
change 'src/vfs.c', q{if (third != NULL && third[0] != '\0')}, q{if (third == NULL || third[0] != '\0')};
1;
