-- A history view of format 4 whose column p was once a wide decimal. Never change it.
CREATE VIEW "dolt_history_s" AS SELECT /* decimals 70 */ s."id" AS "id", s."p" AS "p", c.hash AS commit_hash, c.committer, c.date AS commit_date
	FROM vc_m_1 s CROSS JOIN vc_merged m ON m.run = s.vc_run AND m.seq >= s.vc_seq AND m.seq < coalesce(
	(SELECT min(x.vc_seq) FROM vc_m_1 x WHERE x."id" = s."id" AND x.vc_run = s.vc_run AND x.vc_seq > s.vc_seq), 1e18)
	CROSS JOIN vc_commit c ON c.hash = m.hash WHERE s.vc_after AND s.vc_exists AND m.live
UNION ALL SELECT s."id", s."p", c.hash, c.committer, c.date
	FROM vc_s_1 s JOIN vc_merged m ON m.base = +s.vc_gen AND s.vc_gen = +m.base
	JOIN vc_commit c ON c.hash = m.hash WHERE m.live AND NOT EXISTS
	(SELECT 1 FROM vc_m_1 x WHERE x."id" = s."id" AND x.vc_run = m.run AND x.vc_seq <= m.seq)
UNION ALL SELECT "id", "p", vc_hash, (SELECT committer FROM vc_commit WHERE hash = vc_hash),
	(SELECT date FROM vc_commit WHERE hash = vc_hash) FROM vc_s_1 WHERE vc_live
