#include "catch_up.h"

#include "hooks/log/old_entries.h"
#include "peer_link.h"
#include "src/config.h"
#include "src/raft/configuration.h"
#include "src/raft/log.h"
#include "src/raft/progress.h"
#include "src/raft/uv.h"

enum {
	MESSAGE_BYTES = 2 << 20,
	/* A message that has left is repeated after so many election timeouts without its confirmation. */
	TIMEOUTS = 5,
	SILENT_MILLISECONDS = 5000,
};

struct delivery {
	struct raft *raft;
	raft_term term;
	raft_id follower;
	struct old_entries part;
	struct raft_io_async_work reading;
	struct raft_io_send sending;
};

/* Returns false if the leadership or the membership has ended meanwhile. */
static bool find_follower(const struct delivery *delivery, unsigned *i)
{
	const struct raft *r = delivery->raft;
	*i = configurationIndexOf(&r->configuration, delivery->follower);
	return r->state == RAFT_LEADER && r->current_term == delivery->term && *i < r->configuration.n;
}

static void end(struct delivery *delivery)
{
	old_entries_free(&delivery->part);
	raft_free(delivery);
}

static void after_sending(struct raft_io_send *sending, int status)
{
	struct delivery *delivery = sending->data;
	unsigned i;
	if (status != 0 && find_follower(delivery, &i)) {
		delivery->raft->leader_state.progress[i].catch_up.sent_first = 0;
	}
	end(delivery);
}

static bool send_part(struct delivery *delivery, unsigned i)
{
	struct raft *r = delivery->raft;
	struct raft_progress *progress = &r->leader_state.progress[i];
	struct old_entries *part = &delivery->part;
	progress->catch_up.is_reading = false;
	if (progress->state == PROGRESS__SNAPSHOT || progress->next_index != part->previous + 1 || !send_window_has_link(r, i)) {
		return false;
	}
	/* Other followers can only take a message that ends in this term, as send_window.c explains. */
	if (part->count == 0 || (part->previous_term != r->current_term && !progress->catch_up.confirms_exactly)) {
		progress->catch_up.lacking = progress->next_index;
		return false;
	}
	if (!member_memory_admits(r, i, part->previous, part->bytes)) {
		old_entries_free(part);
	}
	const struct raft_message message = {
		.type = RAFT_IO_APPEND_ENTRIES,
		.server_id = delivery->follower,
		.server_address = r->configuration.servers[i].address,
		.append_entries = { .term = r->current_term,
				    .prev_log_index = part->previous,
				    .prev_log_term = part->previous_term,
				    .leader_commit = part->previous + part->count,
				    .entries = part->entries,
				    .n_entries = part->count },
	};
	progressUpdateLastSend(r, i);
	progress->catch_up.sent_first = progress->next_index;
	progress->catch_up.is_empty = part->count == 0;
	progress->catch_up.sent_at = progress->last_send;
	return r->io->send(r->io, &delivery->sending, &message, after_sending) == 0;
}

static void after_reading(struct raft_io_async_work *reading, int status)
{
	(void)status;
	struct delivery *delivery = reading->data;
	unsigned i;
	if (!find_follower(delivery, &i) || !send_part(delivery, i)) {
		end(delivery);
	}
}

static int read_part(struct raft_io_async_work *reading)
{
	struct delivery *delivery = reading->data;
	old_entries_read(delivery->raft->io->impl, &delivery->part);
	return RAFT_OK;
}

static void begin(struct raft *r, unsigned i)
{
	struct catch_up *state = &r->leader_state.progress[i].catch_up;
	const raft_index previous = progressNextIndex(r, i) - 1;
	/* On this thread, an allocation waits until it succeeds (shortage.h). */
	struct delivery *delivery = raft_malloc(sizeof *delivery);
	*delivery = (struct delivery){
		.raft = r,
		.term = r->current_term,
		.follower = r->configuration.servers[i].id,
		.part = { .previous = previous,
			  .previous_term = previous == state->snapshot_index ? state->snapshot_term : 0,
			  .last = logSnapshotIndex(r->log),
			  .enough_bytes = MESSAGE_BYTES },
		.reading = { .data = delivery, .work = read_part },
		.sending = { .data = delivery },
	};
	state->is_reading = r->io->async_work(r->io, &delivery->reading, after_reading) == 0;
	if (!state->is_reading) {
		end(delivery);
	}
}

bool catch_up_continues(struct raft *r, unsigned i)
{
	struct raft_progress *progress = &r->leader_state.progress[i];
	struct catch_up *state = &progress->catch_up;
	if (state->lacking == progress->next_index) {
		return false;
	}
	const raft_time now = r->io->time(r->io);
	const bool is_idle = peer_link_is_idle(peer_link_to_member(r, i));
	if (!is_idle) {
		state->sent_at = now;
	}
	const bool awaits_answer = state->sent_first == progress->next_index &&
				   now - state->sent_at < (state->is_empty ? r->heartbeat_timeout : TIMEOUTS * r->election_timeout);
	if (is_idle && !state->is_reading && !awaits_answer) {
		begin(r, i);
	} else if (now - progress->last_send >= r->heartbeat_timeout) {
		progressUpdateLastSend(r, i);
		pulse_send(r, &r->configuration.servers[i]);
	}
	return true;
}

void catch_up_on_snapshot(struct raft *r, unsigned i, const struct raft_snapshot *snapshot)
{
	struct catch_up *state = &r->leader_state.progress[i].catch_up;
	state->snapshot_index = snapshot->index;
	state->snapshot_term = snapshot->term;
	state->lacking = 0;
}

void catch_up_on_answer(struct raft *r, unsigned i, const struct raft_append_entries_result *answer)
{
	struct catch_up *state = &r->leader_state.progress[i].catch_up;
	state->answered_at = r->io->time(r->io);
	if ((answer->features & CONFIRMS_EXACTLY) != 0 && !state->confirms_exactly) {
		state->confirms_exactly = true;
		state->lacking = 0;
	}
}

bool catch_up_is_in_touch(struct raft *r, unsigned i)
{
	const raft_time answered_at = r->leader_state.progress[i].catch_up.answered_at;
	return answered_at != 0 && r->io->time(r->io) - answered_at < SILENT_MILLISECONDS;
}

bool catch_up_keeps_majority(const struct raft *r)
{
	return configurationVoterCount(&r->configuration) % 2 == 0;
}

raft_index catch_up_goal(struct raft *r, unsigned i)
{
	struct catch_up *state = &r->leader_state.progress[i].catch_up;
	if (state->goal == 0 || !catch_up_keeps_majority(r)) {
		state->goal = logLastIndex(r->log);
	}
	return state->goal;
}

/* A follower may be silent for long while it stores a snapshot. Raft ends that state after a timeout. */
static raft_index needed_by(struct raft *r, unsigned i)
{
	const struct raft_progress *progress = &r->leader_state.progress[i];
	if (!send_window_has_link(r, i)) {
		return 0;
	}
	if (progress->state == PROGRESS__SNAPSHOT) {
		return progress->snapshot_index;
	}
	if (!catch_up_is_in_touch(r, i) || progress->catch_up.lacking == progress->next_index) {
		return 0;
	}
	return progress->state == PROGRESS__PIPELINE ? progress->match_index : progress->next_index - 1;
}

void catch_up_keep_needed(struct raft *r)
{
	raft_index oldest = 0;
	for (unsigned i = 0; r->state == RAFT_LEADER && i < r->configuration.n; i++) {
		const raft_index needed = needed_by(r, i);
		oldest = needed != 0 && (oldest == 0 || needed < oldest) ? needed : oldest;
	}
	((struct uv *)r->io->impl)->node_config->kept_segments.needed = oldest;
}

/* Say that it has 1 to 9, of which 8 and 9 are left from a deposed leader. After a message with 5 to 7 it must not confirm 9. */
void catch_up_confirm(const struct raft *r, const struct raft_append_entries *message, struct raft_append_entries_result *answer)
{
	const raft_index end = message->prev_log_index + message->n_entries;
	const raft_index matched = end > r->commit_index ? end : r->commit_index;
	if (answer->rejected == 0 && answer->last_log_index > matched && logTermOf(r->log, answer->last_log_index) != r->current_term) {
		answer->last_log_index = matched;
	}
	answer->features |= CONFIRMS_EXACTLY;
}
