# A statement of a trigger with the comment /* dqlite: if displaced */ only runs for a write that may use REPLACE.
#
# REPLACE fires no trigger for the rows that it deletes, so versions store each row that a new one collides with. A trigger can't see
# how the collision will end. So ON CONFLICT DO NOTHING would store, and thereby lock, a row that it leaves alone.
change 'src/trigger.c', qr/^(?=\/\*\n\*\* Generate VDBE code for the statements inside the body of a single)/m, <<'C';
static int triggerStepIsIdle(const TriggerStep *pStep, const Table *pTab, int orconf){
  const Index *pIdx;
  int mayReplace = orconf==OE_Replace || (orconf==OE_Default && pTab->keyConf==OE_Replace);
  for(pIdx=pTab->pIndex; pIdx && orconf==OE_Default; pIdx=pIdx->pNext){
    mayReplace |= pIdx->onError==OE_Replace;
  }
  return !mayReplace && pStep->zSpan && strstr(pStep->zSpan, "/* dqlite: if displaced */");
}

C
change 'src/trigger.c', qr/^(?=    \/\* Figure out the ON CONFLICT policy that will be used for this step)/m,
	"    if( triggerStepIsIdle(pStep, pParse->pTriggerTab, orconf) ) continue;\n";
1;
