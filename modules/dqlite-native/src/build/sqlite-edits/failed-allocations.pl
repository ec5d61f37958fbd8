# A statement ends if json_each() or the ranking of FTS5 gets no memory.
#
# Both went on with the length of what they had failed to store. hooks/statements/statement_memory.c refuses allocations on purpose.
change 'src/json.c', qr/    jsonAppendRaw\(&p->path, zRoot, p->nRoot\);\n\K/, <<'C';
    if( p->path.eErr ){
      jsonEachCursorReset(p);
      return SQLITE_NOMEM;
    }
C
change 'src/json.c', qr/      if\( p->nParent \) jsonAppendPathName\(p\);\n\K/, "      if( p->path.eErr ) return SQLITE_NOMEM;\n";
change 'ext/fts5/fts5_main.c', qr/(?=fts5PoslistBlob\(pCtx, pCsr\);)/, 'rc = ';
1;
