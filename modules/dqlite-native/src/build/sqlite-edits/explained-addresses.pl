# EXPLAIN does not show where a virtual table is in memory.
#
# That is an address in the heap of the application, which anybody who can send a query would learn.
change 'src/vdbeaux.c', qr/ +sqlite3_vtab \*pVtab = pOp->p4\.pVtab->pVtab;\n +sqlite3_str_appendf\(&x, "vtab:%p", pVtab\);\n/, "      zP4 = \"vtab\";\n";
1;
