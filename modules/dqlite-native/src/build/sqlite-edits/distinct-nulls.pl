# DISTINCT on an index returns both NULL and the values if it sorts with NULLS LAST, or with DESC NULLS FIRST.
#
# For these orders, SQLite reads an index in two passes, of which one has the NULLs. If the statistics promise many duplicates, DISTINCT seeks past
# each value. A seek that reached the end of the index left out the second pass. These are PostgreSQL's orders, so the driver asks for them all the time.
change 'src/where.c', qr/^      if\( pLevel->regBignull \)\{\n\K(?=        sqlite3VdbeResolveLabel\(v, pLevel->addrBignull\);)/m, <<'C';
        if( addrSeek ){
          sqlite3VdbeJumpHere(v, addrSeek);
          addrSeek = 0;
        }
C
1;
