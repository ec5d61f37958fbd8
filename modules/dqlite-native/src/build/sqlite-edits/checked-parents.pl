# A new row's parent is looked up also after the program of SET NULL has been compiled.
#
# That program skips the lookup, because it only writes NULL. But SQLite skipped it whenever the program was the last to be compiled. So
# REPLACE or an upsert stored an orphan in a table whose key to itself has SET NULL. Only the programs of keys have no name.
change 'src/fkey.c', qr/^static int isSetNullAction\(.*\n.*\n  if\( \K(?=pTop->pTriggerPrg \))/m, 'pParse!=pTop && pParse->zAuthContext==0 && ';
1;
