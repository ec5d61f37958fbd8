# An auxiliary function of FTS5 refuses a cursor that has no row.
#
# Its first argument is only a number. If that named a cursor at its end, the function read the freed positions of the last row.
change 'ext/fts5/fts5_main.c', qr/  if\( pCsr==0 \|\| \K(?=\(pCsr->ePlan==0 \|\| pCsr->ePlan==FTS5_PLAN_SPECIAL\))/,
	'CsrFlagTest(pCsr, FTS5CSR_EOF) || ';
1;
