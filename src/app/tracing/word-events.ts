/**
 * Finds the events of the user's writes of a word. Only the statement's own sentence contains the word,
 * and the event list looks only near the playhead, so a search of its text would miss them.
 */

import {
  followWrite,
  hasLostWriter,
  mainStep,
  newWrite,
  type WriteLifecycle,
} from '../../analysis/requests/write/write-lifecycle.ts';
import { advanceWriteProgress } from '../../analysis/requests/write/write-progress.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { EVENTS_PER_CLOCK_CHECK, type SlicedTask } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { statementIn } from './find-statement.ts';

/** Each write may have to be simulated again, so only the latest are followed. */
const MAX_WRITES = 8;
/** How long to wait for the remaining acks once a write has its outcome. */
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

/** Collects one write's events, from its act to its outcome. */
class WriteScan {
  readonly found: Omit<WordEvent, 'word'>[] = [];
  readonly #statement: Statement;
  #count: number;
  #write: WriteLifecycle | null = null;
  #endUs: number | null = null;
  #isFinished = false;

  constructor(statement: Statement, actCount: number) {
    this.#statement = statement;
    this.#count = actCount;
  }

  /** Reads past the playhead, so that a click on one row leaves the later ones listed. */
  *advance(player: RunPlayer): SlicedTask {
    while (!this.#isFinished) {
      const event = player.eventAt(this.#count);
      if (!event) return;
      this.#read(event);
      if (++this.#count % EVENTS_PER_CLOCK_CHECK === 0) yield;
    }
  }

  #read(event: AuroraEvent): void {
    const before = this.#write ?? (statementIn(event) === this.#statement ? newWrite(event) : null);
    if (!before) return;
    const write = followWrite(before, event);
    // The transaction's ID is known only after the event in which it begins.
    let progress = { ...before, txn: write.txn };
    const notes = event.notes.filter((note) => {
      const previous = progress;
      progress = advanceWriteProgress(previous, note);
      const isOwn = !before.reply && 'session' in note && note.session === write.session;
      // The writer's failure no longer concerns a commit that it has confirmed.
      return isOwn || (progress !== previous && !(previous.isConfirmed && hasLostWriter(progress)));
    });
    if (notes.length > 0) this.found.push({ event, notes });
    if (write.isConfirmed || mainStep(write) === 'outcome')
      this.#endUs ??= event.timeUs + STRAGGLER_US;
    this.#isFinished = event.timeUs > (this.#endUs ?? Infinity);
    this.#write = write;
  }
}

export class WordEventReader {
  readonly #player: RunPlayer;
  readonly #scans = new Map<string, WriteScan>();
  #run: Run | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  /** Returns the events of the writes of a text that starts with `prefix`, which is in lowercase. */
  *read(prefix: string): SlicedTask<readonly WordEvent[]> {
    if (prefix === '') return NONE;
    if (this.#run !== this.#player.run()) this.#scans.clear();
    this.#run = this.#player.run();
    const isWord = (value: unknown): value is string =>
      typeof value === 'string' && value.toLowerCase().startsWith(prefix);
    const writes = this.#player.landmarks().flatMap(({ envelope, count }) => {
      const act = envelope.type === 'INTERVENTION' ? envelope.message.intervention.act : null;
      return (act?.op === 'sql' ? act.statements : []).flatMap((statement, index) => {
        const word = valuesOf(statement).find(isWord);
        return word ? { key: `${count}.${index}`, statement, count, word } : [];
      });
    });
    const found: WordEvent[] = [];
    for (const { key, statement, count, word } of writes.slice(-MAX_WRITES)) {
      const scan = this.#scans.get(key) ?? new WriteScan(statement, count);
      this.#scans.set(key, scan);
      yield* scan.advance(this.#player);
      found.push(...scan.found.map((each) => ({ ...each, word })));
    }
    return found;
  }
}
