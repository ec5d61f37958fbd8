# snippet() of FTS3 and FTS4 works on its own copy of the positions of each phrase.
#
# Looking up a phrase under OR can run a part of the query again, which freed the positions of the phrases before it.
my $file = 'ext/fts3/fts3_snippet.c';
change $file, "    pPhrase->pList = pCsr;\n", <<'C';
    char *pEnd = pCsr;
    fts3ColumnlistCopy(0, &pEnd);
    pPhrase->pList = sqlite3Fts3MallocZero(pEnd - pCsr + FTS3_BUFFER_PADDING);
    if( pPhrase->pList==0 ) return SQLITE_NOMEM;
    pCsr = memcpy(pPhrase->pList, pCsr, pEnd - pCsr);
C
change $file, qr/(?=  sqlite3_free\(sIter\.aPhrase\);)/, "  for(i=0; i<nList; i++) sqlite3_free(sIter.aPhrase[i].pList);\n";
1;
