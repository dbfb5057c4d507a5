/**
 * Connects the SQL console to the simulation. A typed statement is added to the run as a `sql` act,
 * and its reply arrives only after simulated time has advanced.
 *
 * `SqlRunner` parses the text, submits it and records the outcome in the session's history.
 * `answer-now.ts` seeks to the reply, and `statement-wait.ts` explains why a reply cannot arrive
 * yet. `SqlOutcomes` reads the results and their costs from the run. `play-until-reply.ts` serves
 * the Write and Read buttons, whose requests are meant to be watched.
 */
import { deepEqual } from '../../base/json-values.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Result } from '../../sim/engine/result.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { AppStore, SqlOutcome, SqlSession } from '../store/app-store.ts';
import { SqlOutcomes } from './sql-outcomes.ts';

export type ParseSql = (text: string) => Promise<Result<readonly Statement[]>>;

export interface SqlRunnerDeps extends Pick<PlayerHandle, 'player' | 'frames'> {
  readonly store: AppStore;
  /** Loads the parser on first use, because most visitors never run SQL. */
  readonly parse: ParseSql;
}

const WAITING: SqlOutcome = { kind: 'waiting' };
const errorOutcome = (message: string): SqlOutcome => ({ kind: 'problem', message });
export const UNDONE_OUTCOME = errorOutcome('This statement was undone, or belongs to another run.');
const PARSER_LOAD_ERROR =
  'The SQL parser could not be loaded. Check your connection and run the statement again.';
const NO_STATEMENT_ERROR = 'This text contains no SQL statement.';

/**
 * Longer text is truncated in the history. Any text that the console accepts is shorter than this
 * limit, and rejected text is restored to the input box in full.
 */
const MAX_HISTORY_CHARS = 4_000;
const truncateForHistory = (text: string): string =>
  text.length > MAX_HISTORY_CHARS ? `${text.slice(0, 200)}…` : text;

const wasTypedIn = ({ draft, history }: SqlSession): boolean =>
  draft !== '' || history.some(({ isExternal }) => !isExternal);

export class SqlRunner {
  readonly #deps: SqlRunnerDeps;
  readonly #outcomes: SqlOutcomes;
  /** Maps a history entry's ID to its act, so that the entry can be updated after undo and redo. */
  readonly #actsByEntry = new Map<number, Act>();
  /** The acts that already have a history entry. */
  readonly #actsInHistory = new WeakSet<Act>();
  readonly #positions = new WeakMap<Act, Position>();

  constructor(deps: SqlRunnerDeps) {
    this.#deps = deps;
    this.#outcomes = new SqlOutcomes(deps.player, deps.frames, () => this.refresh());
  }

  /**
   * Runs a session's draft. The text is added to the history before parsing, so that it is never
   * lost. Resolves to true if it became an act, before which `beforeAct` is called.
   */
  async run(id: SessionId, beforeAct?: () => void): Promise<boolean> {
    const { player, store } = this.#deps;
    const state = store.getState();
    const session = state.sessions.find((each) => each.id === id);
    const text = session?.draft.trim() ?? '';
    if (!session || text === '') return false;
    const { endpoint } = session;
    const at = player.position();
    const entry = state.addEntry(id, {
      text: truncateForHistory(text),
      endpoint,
      at,
      outcome: WAITING,
    });
    state.setDraft(id, '');
    const reject = (problem: string): false => {
      state.setEntryOutcome(id, entry, errorOutcome(problem));
      // The text returns to the input box for correction, unless the user has typed something else since.
      if (store.getState().sessions.find((each) => each.id === id)?.draft === '')
        state.setDraft(id, text);
      return false;
    };
    const statements = await this.parse(text);
    if (!statements.ok) return reject(statements.problem);
    const act: Act = { op: 'sql', session: id, endpoint, statements: statements.value, text };
    beforeAct?.();
    const before = player.run();
    this.#actsInHistory.add(act);
    const sentence = player.intervene(act);
    if (player.run() === before) return reject(sentence);
    this.#actsByEntry.set(entry, act);
    this.refresh();
    return true;
  }

  interventionOf(entry: number): Intervention | undefined {
    const act = this.#actsByEntry.get(entry);
    return this.#deps.player.run().interventions.find((each) => each.act === act);
  }

  /**
   * Updates the outcome of every history entry. Call it whenever the run or the playhead changes.
   */
  refresh(): void {
    const { player, store } = this.#deps;
    const inRun = new Set(player.run().interventions.map(({ act }) => act));
    this.#adoptReopenedStatements(inRun);
    this.#addExternalStatements();
    this.#outcomes.update([...this.#actsByEntry.values()].filter((act) => inRun.has(act)));
    const outcomeOf = (act: Act): SqlOutcome =>
      inRun.has(act) ? (this.#outcomes.of(act) ?? WAITING) : UNDONE_OUTCOME;
    const { sessions, setEntryOutcome } = store.getState();
    for (const { id, history } of sessions) {
      for (const entry of history) {
        const act = this.#actsByEntry.get(entry.id);
        if (act && outcomeOf(act) !== entry.outcome) setEntryOutcome(id, entry.id, outcomeOf(act));
      }
    }
  }

  /** Back and Forward reopen the run from its link. Its statements then keep their entries. */
  #adoptReopenedStatements(inRun: ReadonlySet<Act>): void {
    for (const { at, act } of this.#deps.player.run().interventions) {
      if (act.op !== 'sql' || this.#positions.has(act)) continue;
      this.#positions.set(act, at);
      const isSame = (old: Act): boolean =>
        !inRun.has(old) && deepEqual([this.#positions.get(old), old], [at, act]);
      const [entry, old] = [...this.#actsByEntry].find(([, each]) => isSame(each)) ?? [];
      if (entry === undefined || !old || this.#actsInHistory.has(act)) continue;
      this.#actsByEntry.set(entry, act);
      this.#actsInHistory.add(act);
      this.#actsInHistory.delete(old);
      this.#positions.delete(old);
    }
  }

  /**
   * Adds history entries for console statements that were not typed here, such as those in a run
   * opened from a link.
   */
  #addExternalStatements(): void {
    const { player, store } = this.#deps;
    const now = player.position();
    for (const { at, act } of player.run().interventions) {
      if (
        act.op !== 'sql' ||
        act.session < FIRST_CONSOLE_SESSION ||
        act.text === '' ||
        this.#actsInHistory.has(act)
      )
        continue;
      if (comparePositions(at, now) > 0) break;
      this.#actsInHistory.add(act);
      const { session, text, endpoint } = act;
      const entry = { text, endpoint, at, outcome: WAITING, isExternal: true } as const;
      this.#actsByEntry.set(store.getState().addEntry(session, entry), act);
      // A reload or a link continues in the latest session, which has its own database and transaction.
      if (!player.isPlaying() && !store.getState().sessions.some(wasTypedIn))
        store.getState().activateSession(session);
      // A session's consistency level applies only on the replica where it was set, so later
      // statements must use the same endpoint.
      if (act.statements.some(({ kind }) => kind === 'set-consistency'))
        store.getState().setEndpoint(session, endpoint);
    }
  }

  /** Parses text without running it. */
  async parse(text: string): Promise<Result<readonly Statement[]>> {
    try {
      const statements = await this.#deps.parse(text);
      const empty = statements.ok && statements.value.length === 0;
      return empty ? { ok: false, problem: NO_STATEMENT_ERROR } : statements;
    } catch {
      return { ok: false, problem: PARSER_LOAD_ERROR };
    }
  }
}
