# A row on the cursor's own leaf is searched there (planner/near_rows_impl.h).
#
# Only the very next ID was spared the way from the root.
change 'src/btreeInt.h', qr/\z/, "\nstatic inline int nearRowsStayOnLeaf(BtCursor*, i64);\n";
change 'src/btree.c', qr/during testing \*\/\n#endif\n\n  rc = \K(?=moveToRoot\(pCur\);)/, 'nearRowsStayOnLeaf(pCur, intKey) ? SQLITE_OK : ';
1;
