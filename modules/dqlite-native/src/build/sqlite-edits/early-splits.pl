# A full leaf of an index gets a new neighbour as soon as it and the two beside it are nearly full.
#
# SQLite only adds a page when all three are full, and until then moves their cells again after every few inserts. That made four fifths
# of the log for random keys. Appends and CREATE INDEX overflow the last page, never the middle one, and pack as tightly as before.
# Five pages still hold all cells: four of them and their dividers take more than 3.5 pages, and there are at most 3.75.
change 'src/btree.c', qr/^(?=  int usableSpace; )/m, <<'C';
  int filledSpace;             /* How much of usableSpace a page may get */
C

change 'src/btree.c', qr/^(?=  k = nOld;\n)/m, <<'C';
  filledSpace = usableSpace;
  if( leafCorrection && !leafData && nOld==NB && apOld[1]->nOverflow ){
    filledSpace -= usableSpace/8;
  }
C

change 'src/btree.c', 'while( szNew[i]>usableSpace ){', 'while( szNew[i]>filledSpace ){';
change 'src/btree.c', 'if( szNew[i]+sz>usableSpace ) break;', 'if( szNew[i]+sz>filledSpace ) break;';
1;
