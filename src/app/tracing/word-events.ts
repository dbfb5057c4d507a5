/**
 * Finds the events of the user's writes of a word. Only the statement's own sentence contains the word,
 * and the event list looks only near the playhead, so a search of its text would miss them.
 */

import type { IndexedWrite, Milestone } from '../../analysis/writes/indexed-write.ts';
import { deepEqual } from '../../base/json-values.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

/** The events may have to be simulated again, so only the latest writes are listed. */
const MAX_WRITES = 8;
/** How long after its commit a write's remaining acks are listed. */
const STRAGGLER_US = 100_000;

/** An event, with those of its notes that concern the write. */
export interface WordEvent {
  readonly word: string;
  readonly event: AuroraEvent;
  readonly notes: readonly AuroraNote[];
}

/** One array for every empty search, so that it causes no render. */
const NONE: readonly WordEvent[] = [];

function valuesOf(statement: Statement): readonly unknown[] {
  if (statement.kind === 'insert') return statement.rows.flat();
  return statement.kind === 'update' ? statement.set.map((set) => 'value' in set && set.value) : [];
}

/** The writer's failure no longer concerns a commit that it has confirmed. */
function listedMilestones(write: IndexedWrite): readonly Milestone[] {
  const all = write.milestones.slice(0);
  const confirmed = all.find(({ note }) => note.type === 'commit-returned');
  if (!confirmed) return all;
  return all.filter(
    ({ note, count, timeUs }) =>
      count <= confirmed.count ||
      (timeUs <= confirmed.timeUs + STRAGGLER_US && !('instance' in note)),
  );
}

/**
 * Returns the events of the writes of a text that starts with `prefix`, which is in lowercase. It reads
 * past the playhead, so that a click on one row leaves the later ones listed.
 */
export function* findWordEvents(
  player: ReadonlyPlayer,
  prefix: string,
): SlicedTask<readonly WordEvent[]> {
  if (prefix === '') return NONE;
  const isWord = (value: unknown): value is string =>
    typeof value === 'string' && value.toLowerCase().startsWith(prefix);
  const writes = player.writes(Infinity).own.flatMap((write) => {
    const word = write.attempts
      .slice(0)
      .flatMap(({ query }) => valuesOf(query.statement))
      .find(isWord);
    return word ? { write, word } : [];
  });
  const found: WordEvent[] = [];
  for (const { write, word } of writes.slice(-MAX_WRITES)) {
    const milestones = listedMilestones(write);
    for (const count of new Set(milestones.map((each) => each.count))) {
      const event = player.eventAt(count);
      // An event that was simulated again has equal notes, but not the same objects.
      const own = milestones.flatMap((each) => (each.count === count ? each.note : []));
      const notes = event?.notes.filter((note) => own.some((each) => deepEqual(each, note)));
      if (event && notes) found.push({ word, event, notes });
      yield;
    }
  }
  return found;
}
