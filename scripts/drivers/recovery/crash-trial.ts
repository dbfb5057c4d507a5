/** Kills a real MySQL server under load, and measures its restart. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { range } from 'd3-array';
import { type MysqlServer, type Session, selectNumber, startMysql } from '../mysql-server.ts';
import type { Workspace } from '../workspace.ts';

export const LOAD_SECONDS = 20;
const CONNECTIONS = 16;
const ROWS = 32_768;
/** Wide updates of scattered rows fill the log and dirty many pages, even on a small machine. */
const ROWS_PER_COMMIT = 10;
const ROW_BYTES = 5_000;
const RANDOM_NOTE = `REPEAT(RANDOM_BYTES(50), ${ROW_BYTES / 50})`;

export interface CrashResult {
  readonly commitsPerSecond: number;
  /** The redo after the last checkpoint, just before the kill. */
  readonly redoMb: number;
  /** From the start of the process until it accepts connections. */
  readonly restartMs: number;
  /** The CPU time that the server used until then, which other processes affect far less. */
  readonly restartCpuMs: number;
  /** The commits that clients saw return, but that the restarted server lacks. */
  readonly lostCommits: number;
}

export async function startLoadedServer(workspace: Workspace): Promise<MysqlServer> {
  // The table fits in memory, so only checkpoints make the server write pages early.
  const server = await startMysql(workspace, 'server', ['--innodb-buffer-pool-size=1G']);
  const admin = await server.connect();
  await admin.query(`CREATE DATABASE shop;
    CREATE TABLE shop.items (id INT PRIMARY KEY, n INT NOT NULL, note VARBINARY(${ROW_BYTES}));
    SET cte_max_recursion_depth = ${ROWS};
    INSERT INTO shop.items
      WITH RECURSIVE ids (id) AS (SELECT 0 UNION ALL SELECT id + 1 FROM ids WHERE id + 1 < ${ROWS})
      SELECT id, 0, ${RANDOM_NOTE} FROM ids`);
  admin.destroy();
  return server;
}

/** Each connection has rows of its own, so that no commit waits for a lock. */
function updateOf(connection: number): string {
  const stride = Math.floor(ROWS / CONNECTIONS / ROWS_PER_COMMIT);
  const ids = range(ROWS_PER_COMMIT).map(
    (part) => (part * stride + Math.floor(Math.random() * stride)) * CONNECTIONS + connection,
  );
  return `UPDATE shop.items SET n = n + 1, note = ${RANDOM_NOTE} WHERE id IN (${ids})`;
}

const countCommits = async (session: Session): Promise<number> =>
  (await selectNumber(session, 'SELECT SUM(n) FROM shop.items')) / ROWS_PER_COMMIT;

async function readRedoBytes(session: Session): Promise<number> {
  const [rows] = await session.query(`SHOW GLOBAL STATUS WHERE Variable_name IN
    ('Innodb_redo_log_checkpoint_lsn', 'Innodb_redo_log_current_lsn')`);
  return Number(rows[1]?.[1]) - Number(rows[0]?.[1]);
}

/** Returns a process's user and system time, which Linux counts in ticks of 10 ms. */
function readCpuMs(pid: number | undefined): number {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13);
  return 10 * (Number(user) + Number(system));
}

/** Writes every dirty page, so that the trial starts with an empty log of the given capacity. */
async function resetLog(admin: Session, capacityMb: number): Promise<void> {
  await admin.query(`SET GLOBAL innodb_redo_log_capacity = ${capacityMb * 2 ** 20},
    GLOBAL innodb_max_dirty_pages_pct_lwm = 0, GLOBAL innodb_max_dirty_pages_pct = 0`);
  while ((await readRedoBytes(admin)) > 2 ** 20) await sleep(200);
  await admin.query(`SET GLOBAL innodb_max_dirty_pages_pct = DEFAULT;
    SET GLOBAL innodb_max_dirty_pages_pct_lwm = DEFAULT`);
}

export async function crashUnderLoad(
  server: MysqlServer,
  capacityMb: number,
  connections = CONNECTIONS,
): Promise<CrashResult> {
  const admin = await server.connect();
  // This also reads the whole table into memory.
  const before = await countCommits(admin);
  await resetLog(admin, capacityMb);
  let [commits, isKilled] = [0, false];
  const expectKill = (error: unknown): void => {
    if (!isKilled) throw error;
  };
  const writers = await Promise.all(range(connections).map(() => server.connect()));
  for (const session of [admin, ...writers]) session.on('error', expectKill);
  const startMs = performance.now();
  const load = Promise.all(
    writers.map(async (session, connection) => {
      for (; !isKilled; commits++) await session.query(updateOf(connection));
    }),
  ).catch(expectKill);
  if (connections > 0) await sleep(LOAD_SECONDS * 1000);
  const redoMb = (await readRedoBytes(admin)) / 2 ** 20;
  const commitsPerSecond = (commits * 1000) / (performance.now() - startMs);
  isKilled = true;
  await Promise.all([server.kill(), load]);

  const killedMs = performance.now();
  const pid = await server.restart();
  const [restartMs, restartCpuMs] = [performance.now() - killedMs, readCpuMs(pid)];
  const checker = await server.connect();
  const lostCommits = Math.max(0, before + commits - (await countCommits(checker)));
  checker.destroy();
  return { commitsPerSecond, redoMb, restartMs, restartCpuMs, lostCommits };
}
