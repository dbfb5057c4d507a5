/**
 * Connects the SQL console to the simulation. A typed statement is added to the run as a `sql` act,
 * and its reply arrives only after simulated time has advanced.
 *
 * `SqlRunner` parses the text, submits it and records the outcome in the session's history. If
 * playback is paused, `play-until-reply.ts` plays until `ReplyTracker` has seen the last reply, and
 * `blocked-reason.ts` explains why a reply cannot arrive. `explain-pages.ts` lists the pages that a
 * statement reads.
 */
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { RESTORED_INSTANCE_ID } from '../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Result } from '../../sim/engine/result.ts';
import { comparePositions } from '../../sim/engine/time.ts';
import { SqlOutcomeTracker } from '../feeds/sql-outcome-tracker.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { IncrementalRunReader } from '../selectors/run-reader.ts';
import type { AppStore, SqlHistoryEntry, SqlOutcome, SqlSession } from '../store/app-store.ts';
import { listPagesVisited } from './explain-pages.ts';

export type ParseSql = (text: string) => Promise<Result<readonly Statement[]>>;

export interface SqlRunnerDeps {
  readonly player: RunPlayer;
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

/**
 * Runs SQL typed into the console: parses it, adds it to the run as an act, and copies the replies
 * into the session history.
 */
export class SqlRunner {
  readonly #deps: SqlRunnerDeps;
  readonly #reader = new IncrementalRunReader(() => new SqlOutcomeTracker());
  /** Maps a history entry's ID to its act, so that the entry can be updated after undo and redo. */
  readonly #actsByEntry = new Map<number, Act>();
  /** The acts that already have a history entry. */
  readonly #actsInHistory = new WeakSet<Act>();

  constructor(deps: SqlRunnerDeps) {
    this.#deps = deps;
  }

  /**
   * Runs a session's draft. The text is added to the history before parsing, so that it is never
   * lost.
   */
  async run(id: SessionId): Promise<void> {
    const { player, store } = this.#deps;
    const state = store.getState();
    const session = state.sessions.find((each) => each.id === id);
    const text = session?.draft.trim() ?? '';
    if (!session || text === '') return;
    const { endpoint } = session;
    const at = player.position();
    const entry = state.addEntry(id, {
      text: truncateForHistory(text),
      endpoint,
      at,
      outcome: WAITING,
    });
    state.setDraft(id, '');
    const statements = await this.#parse(text);
    if (!statements.ok) {
      state.setEntryOutcome(id, entry, errorOutcome(statements.problem));
      this.#restoreDraft(id, text);
      return;
    }
    const act: Act = { op: 'sql', session: id, endpoint, statements: statements.value, text };
    const before = player.run();
    this.#actsInHistory.add(act);
    const sentence = player.intervene(act);
    if (player.run() === before) {
      state.setEntryOutcome(id, entry, errorOutcome(sentence));
      this.#restoreDraft(id, text);
      return;
    }
    this.#actsByEntry.set(entry, act);
    this.refresh();
  }

  /** Returns a history entry's act and position, or undefined if it is not part of the run. */
  interventionOf(entry: number): Intervention | undefined {
    const act = this.#actsByEntry.get(entry);
    return this.#deps.player.run().interventions.find((each) => each.act === act);
  }

  /**
   * Updates the outcome of every history entry. Call it whenever the run or the playhead changes.
   */
  refresh(): void {
    this.#addExternalStatements();
    const { sessions } = this.#deps.store.getState();
    for (const session of sessions) {
      for (const entry of session.history) this.#refreshEntry(session, entry);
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
      this.#actsByEntry.set(
        store.getState().addEntry(session, { text, endpoint, at, outcome: WAITING }),
        act,
      );
      // A session's consistency level applies only on the replica where it was set, so later
      // statements must use the same endpoint.
      if (act.statements.some(({ kind }) => kind === 'set-consistency'))
        store.getState().setEndpoint(session, endpoint);
    }
  }

  #refreshEntry({ id }: SqlSession, { id: entry, outcome: previous }: SqlHistoryEntry): void {
    const { player, store } = this.#deps;
    const act = this.#actsByEntry.get(entry);
    if (!act) return;
    const inRun = player.run().interventions.some((intervention) => intervention.act === act);
    const outcome = inRun ? this.#outcomeOf(act, previous) : UNDONE_OUTCOME;
    if (outcome !== previous) store.getState().setEntryOutcome(id, entry, outcome);
  }

  /**
   * Returns the act's outcome. A known outcome is kept even if the user seeks back to before the
   * reply.
   */
  #outcomeOf(act: Act, previous: SqlOutcome): SqlOutcome {
    if (previous !== WAITING && previous !== UNDONE_OUTCOME) return previous;
    const { player } = this.#deps;
    const outcome = this.#reader.readToPlayhead(player).outcome(act) ?? WAITING;
    if (outcome.kind !== 'result' || act.op !== 'sql' || act.endpoint === RESTORED_INSTANCE_ID)
      return outcome;
    const [statement, other] = act.statements;
    return other || !statement
      ? outcome
      : { ...outcome, pages: listPagesVisited(player, act.session, statement) };
  }

  /**
   * Puts rejected text back in the input box for correction, unless the user has typed something
   * else since.
   */
  #restoreDraft(id: SessionId, text: string): void {
    const { sessions, setDraft } = this.#deps.store.getState();
    if (sessions.find((session) => session.id === id)?.draft === '') setDraft(id, text);
  }

  async #parse(text: string): Promise<Result<readonly Statement[]>> {
    try {
      const statements = await this.#deps.parse(text);
      const empty = statements.ok && statements.value.length === 0;
      return empty ? { ok: false, problem: NO_STATEMENT_ERROR } : statements;
    } catch {
      return { ok: false, problem: PARSER_LOAD_ERROR };
    }
  }
}
