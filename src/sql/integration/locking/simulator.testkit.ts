import { submitStatement } from '../../../sim/database/database.ts';
import {
  DatabaseHarness,
  type DatabaseHarnessOptions,
} from '../../../sim/database/database-harness.testkit.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { parseSql } from '../../parse-sql.ts';
import { CREATE_TABLE_SQL, type Step } from './schedule.testkit.ts';
import {
  formatChanges,
  formatLine,
  formatRows,
  GAP_LOCK_MARK,
  stepOfLine,
} from './transcript.testkit.ts';

const SESSION_NAMES = ['A', 'B', 'C', 'D'];
export const sessionIdOf = (name: string): number =>
  FIRST_CONSOLE_SESSION + SESSION_NAMES.indexOf(name);

const MYSQL_ERRORS = [
  [/\(error 1062\)/, 1062],
  [/^Deadlock/, 1213],
  [/^Division by 0/, 1365],
  [/^Savepoint .* does not exist|^No transaction is open/, 1305],
] as const;

const parsed = new Map<string, Statement>();

export async function parseStatement(sql: string): Promise<Statement> {
  const cached = parsed.get(sql);
  if (cached) return cached;
  const result = await parseSql(sql);
  const statement = result.ok ? result.value[0] : undefined;
  if (statement === undefined) throw new Error(`${sql}: ${JSON.stringify(result)}`);
  parsed.set(sql, statement);
  return statement;
}

/** A simulated database with the empty table `t`, which runs steps and formats their outcomes. */
export class SimulatedServer {
  readonly harness: DatabaseHarness;
  readonly #running = new Map<number, Step>();

  /** Formats the outcome of a statement that failed. */
  formatFailure = (problem: string, _sql: string): string =>
    `error ${MYSQL_ERRORS.find(([pattern]) => pattern.test(problem))?.[1] ?? problem}`;

  private constructor(harness: DatabaseHarness) {
    this.harness = harness;
  }

  static async start(options: DatabaseHarnessOptions = {}): Promise<SimulatedServer> {
    const harness = new DatabaseHarness({
      frozen: false,
      mysqlSemantics: true,
      innodbLocking: true,
      exact: true,
      undoLimit: 1000,
      ...options,
    }).open(...SESSION_NAMES.map(sessionIdOf));
    harness.runOk(FIRST_CONSOLE_SESSION, await parseStatement(CREATE_TABLE_SQL));
    return new SimulatedServer(harness);
  }

  /** Runs a step until every session is idle or waits for a lock, and returns its transcript line. */
  async run(step: Step): Promise<string> {
    const { harness } = this;
    const first = sessionIdOf(step.session);
    harness.set(submitStatement(harness.db, first, await parseStatement(step.sql)));
    this.#running.set(first, step);
    const outcomes = new Map<string, string>();
    let id: number | undefined = first;
    while (id !== undefined) {
      const progress = harness.run(id);
      const { session, sql } = this.#running.get(id) ?? step;
      if (progress.kind === 'failed') {
        outcomes.set(session, this.formatFailure(progress.problem, sql));
      } else if (progress.kind === 'done') {
        const { result } = progress;
        outcomes.set(
          session,
          result.kind === 'rows' ? formatRows(result.rows) : formatChanges(sql, result.changed),
        );
      }
      id = progress.kind === 'deadlock' ? progress.victim : harness.runnableSessions()[0];
    }
    return formatLine(step, outcomes);
  }
}

interface Difference {
  /** The index of the first transcript line that the simulator does not reproduce. */
  readonly at: number;
  readonly simulated: string;
}

/** Replays a server's transcript on the simulator. Returns null if every line is the same. */
export async function findDifference(
  transcript: readonly string[],
  options?: DatabaseHarnessOptions,
): Promise<Difference | null> {
  const server = await SimulatedServer.start(options);
  for (const [at, line] of transcript.entries()) {
    const simulated = await server.run(stepOfLine(line));
    if (simulated !== line.replace(GAP_LOCK_MARK, '')) return { at, simulated };
  }
  return null;
}
