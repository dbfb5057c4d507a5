/**
 * `node scripts/drivers/constraints/run.ts`: runs the cases of UNIQUE, CHECK and FOREIGN KEY on a real MySQL, and
 * fails if a result differs from the table that the simulator is tested against. With `-- --write`,
 * it records the server's results in that table instead. It needs `mysqld` 8 or later on `PATH`.
 */
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  CASES_FILE,
  formatError,
  readCases,
} from '../../../src/sql/integration/constraints/cases.testkit.ts';
import {
  formatChanges,
  formatLine,
  formatRecordings,
  formatRows,
  type Recording,
  stepOfLine,
} from '../../../src/sql/integration/locking/transcript.testkit.ts';
import {
  AURORA_DEFAULTS,
  requireMysqlVersion,
  type Session,
  selectNumber,
  startMysql,
} from '../mysql-server.ts';
import { Workspace } from '../workspace.ts';

const version = requireMysqlVersion();
const workspace = new Workspace();
await workspace.installClients();
const server = await startMysql(workspace, 'server', [
  ...AURORA_DEFAULTS,
  // From 9.6 on, only this option leaves foreign keys to InnoDB, as in 8.0.
  '--loose-innodb-native-foreign-keys=ON',
]);
const monitor = await server.connect();

/** An ALTER TABLE also waits briefly for background threads, which does not count. */
const WAITS_SQL = `SELECT (SELECT COUNT(*) FROM performance_schema.data_lock_waits) + COUNT(*)
  FROM performance_schema.metadata_locks waiter
  JOIN performance_schema.metadata_locks holder USING (object_schema, object_name)
  JOIN performance_schema.threads ON thread_id = holder.owner_thread_id
  WHERE waiter.lock_status = 'PENDING' AND holder.owner_thread_id <> waiter.owner_thread_id
  AND processlist_command = 'Sleep' AND processlist_db = 'shop'`;

async function outcomeOf(session: Session, title: string, sql: string): Promise<string> {
  try {
    // `typeCast` keeps each value as the server's text.
    const [result] = await session.query({ sql, typeCast: (field) => field.string('utf8') });
    if (Array.isArray(result)) return formatRows(result);
    return formatChanges(sql, await selectNumber(session, 'SELECT ROW_COUNT()'));
  } catch (error) {
    const { errno, message } = error as Error & { readonly errno: number };
    return formatError(title, sql, errno, message);
  }
}

/** Returns once no statement is running, or one is left and waits for a lock. Two are a deadlock. */
async function settle(running: ReadonlySet<string>): Promise<void> {
  while (running.size > 0) {
    await sleep(2);
    const isAlone = running.size === 1;
    if (isAlone && (await selectNumber(monitor, WAITS_SQL)) > 0) return;
  }
}

async function record({ title, lines }: Recording): Promise<Recording> {
  await monitor.query('DROP DATABASE IF EXISTS shop; CREATE DATABASE shop');
  const [a, b] = [await server.connect('shop'), await server.connect('shop')];
  const running = new Set<string>();
  const outcomes = new Map<string, string>();
  const recorded: string[] = [];
  for (const step of lines.map(stepOfLine)) {
    running.add(step.session);
    void outcomeOf(step.session === 'A' ? a : b, title, step.sql).then((outcome) => {
      outcomes.set(step.session, outcome);
      running.delete(step.session);
    });
    await settle(running);
    recorded.push(formatLine(step, outcomes));
    outcomes.clear();
  }
  a.destroy();
  b.destroy();
  return { title, lines: recorded };
}

const cases = readCases();
const recordings: Recording[] = [];
for (const each of cases) recordings.push(await record(each));
monitor.destroy();
workspace.stopAll();

if (process.argv.includes('--write')) writeFileSync(CASES_FILE, formatRecordings(recordings));
else {
  const differing = recordings.filter(({ lines }, i) => `${lines}` !== `${cases[i]?.lines}`);
  console.log(formatRecordings(differing));
  console.log(
    `${cases.length - differing.length} of ${cases.length} cases agree with MySQL ${version}.`,
  );
  process.exitCode = differing.length > 0 ? 1 : 0;
}
