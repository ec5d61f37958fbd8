#include "damage_policy.h"

#include <inttypes.h>
#include <stdio.h>

#include "hooks/clients/responses.h"
#include "src/gateway.h"
#include "src/server.h"

/* In milliseconds */
enum { BEFORE_HANDOVER = 3000, FOR_HANDOVER = 2000, SHORTEST_PAUSE = 10000, QUIET = 3000 };

static bool is_alone(const struct raft *r)
{
	return r->configuration.n == 1;
}

static const char *way_back(const struct raft *r)
{
	return is_alone(r) ? "restore the archive or a backup, or save the other rows with 'dqlite recover'"
			   : "start all members with this release or a later one, or if they run, restore or use 'dqlite recover'";
}

static void warn(struct dqlite_node *node, struct damage_spell *spell)
{
	struct config *config = &node->config;
	const struct bad_pages *pages = &config->page_mending.pages;
	const struct bad_page *first = &pages->list[0];
	char others[48] = "";
	if (pages->count > 1) {
		snprintf(others, sizeof others, " and %zu more", pages->count - 1);
	}
	char text[NODE_FAULT_SIZE];
	snprintf(text, sizeof text,
		 "The dqlite node at %.80s can't read page %" PRIu32 " of its database %.60s%s, because its file " PAGE_FILE_NAME
		 " is damaged at byte %" PRIu64 " (%.40s). %s Check the disk. If this lasts, %s. See docs/recovery.md.",
		 config->address, first->number, first->database, others, (uint64_t)slot_of(first->damage.ref) * SLOT_SIZE,
		 page_file_error(first->damage.error),
		 is_alone(&node->raft) ? "Statements and backups that need it fail." : "It asks the other members.", way_back(&node->raft));
	node_fault_set_damage(&config->fault, text);
	if (!spell->is_logged) {
		notices_add(&config->notices, is_alone(&node->raft) ? NOTICE_ERROR : NOTICE_WARNING, "%s", text);
		spell->is_logged = true;
	}
}

static bool needs_a_bad_page(const struct bad_pages *pages)
{
	for (size_t i = 0; i < pages->count; i++) {
		if (!pages->list[i].is_free) {
			return true;
		}
	}
	return false;
}

/*
 * The others may lack the page too, and hand the leadership back. So a node only tries again if it has failed to hand over, or
 * has new damage. Each pause is as long as the spell was before it.
 */
static void hand_over(struct dqlite_node *node, struct damage_spell *spell, uint64_t now)
{
	const uint64_t before = spell->handed_over_at - spell->began_at;
	const uint64_t due_at = spell->handed_over_at == 0 ? spell->began_at + BEFORE_HANDOVER
							   : spell->handed_over_at + (before > SHORTEST_PAUSE ? before : SHORTEST_PAUSE);
	const uint64_t pages = node->config.page_mending.pages.count + node->config.page_mending.fetched;
	const bool has_reason = spell->handed_over_pages != pages || spell->handed_over_term == node->raft.current_term;
	if (node->raft.state == RAFT_LEADER && now >= due_at && has_reason && !is_alone(&node->raft) && !node->config.fault.exists &&
	    needs_a_bad_page(&node->config.page_mending.pages)) {
		notices_add(&node->config.notices, NOTICE_WARNING, "The dqlite node at %s hands over, because it can't read all its pages.",
			    node->config.address);
		spell->handed_over_at = now;
		spell->handed_over_term = node->raft.current_term;
		spell->handed_over_pages = pages;
		raft_transfer(&node->raft, &node->config.damage_policy.handover, 0, NULL);
	}
}

static void end_spell(struct config *config, struct damage_spell *spell)
{
	const uint64_t fetched = config->page_mending.fetched - spell->fetched_before;
	const uint64_t dropped = config->page_mending.dropped - spell->dropped_before;
	if (fetched + dropped > 0) {
		notices_add(&config->notices, NOTICE_WARNING,
			    "The dqlite node at %s can read all its pages again. Of the damaged ones, it has fetched %" PRIu64
			    " from other members, and dropped %" PRIu64 " that were free. Check the disk.",
			    config->address, fetched, dropped);
	} else if (spell->is_logged) {
		notices_add(&config->notices, NOTICE_INFO, "The dqlite node at %s can read all its pages again.", config->address);
	}
	*spell = (struct damage_spell){ 0 };
}

void damage_policy_watch(struct dqlite_node *node)
{
	struct config *config = &node->config;
	struct damage_spell *spell = &config->damage_policy.spell;
	const struct page_mending *mending = &config->page_mending;
	const uint64_t now = uv_now(&node->loop);
	if (page_file_meters(config->snapshots.file).damaged > 0 || mending->pages.count > 0) {
		if (spell->began_at == 0) {
			*spell = (struct damage_spell){ .began_at = now, .fetched_before = mending->fetched, .dropped_before = mending->dropped };
			page_care_scrub_soon(&config->page_care);
		}
		spell->last_seen_at = now;
	} else if (spell->began_at != 0 && now - spell->last_seen_at >= QUIET) {
		end_spell(config, spell);
	}
	if (mending->pages.count > 0) {
		warn(node, spell);
		hand_over(node, spell, now);
	} else if (spell->is_logged) {
		node_fault_set_damage(&config->fault, "");
	}
	page_mending_watch(node, spell->began_at != 0 ? now - spell->began_at : 0);
}

bool damage_policy_report(struct gateway *g, struct handle *req, int status)
{
	if (status != RAFT_ERROR || sqlite3_extended_errcode(g->leader->conn) != SQLITE_IOERR_DATA) {
		return false;
	}
	const uint64_t handed_over_at = g->config->damage_policy.spell.handed_over_at;
	if (!is_alone(g->raft) && (handed_over_at == 0 || client_now(g) - handed_over_at < FOR_HANDOVER || g->raft->state != RAFT_LEADER)) {
		/* What the client has sent ahead must not run meanwhile. */
		g->client.aborted_by = SQLITE_IOERR_NOT_LEADER;
		failure(req, SQLITE_IOERR_NOT_LEADER, "not leader");
		return true;
	}
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "the statement was not applied, because a page of the database %.100s is damaged on the disk of the node."
		 " If that recurs, %s",
		 g->leader->db->filename, way_back(g->raft));
	failure(req, FAILURE_DAMAGED_PAGE, text);
	return true;
}
