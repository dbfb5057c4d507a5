/** A real MySQL source and its replica on loopback, and the measurements that are taken on them. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { range } from 'd3-array';
import { BURST_US } from '../../../src/scenario/compare/burst.ts';
import { PACED_CONNECTIONS, PACED_ROWS } from '../../../src/sim/database/workload.ts';
import { type Session, selectNumber, startMysql } from '../mysql-server.ts';
import type { Workspace } from '../workspace.ts';

const BURST_MS = BURST_US / 1000;
/** The row that stands for the reader's word. The burst never writes it. */
const WORD_ROW = PACED_ROWS;
const CATCH_UP_TIMEOUT_MS = 60_000;

const increment = (id: number): string => `UPDATE shop.counters SET n = n + 1 WHERE id = ${id}`;
const COUNT_WRITES = 'SELECT SUM(n) FROM shop.counters';

export interface BurstResult {
  /** The rate that the source reached, which can be less than the rate that was asked for. */
  readonly committedPerSecond: number;
  readonly appliedPerSecond: number;
  /** The commits that the replica did not show yet when the last write returned. */
  readonly backlog: number;
  /** The time from the last write's reply until a SELECT on the replica saw every write. */
  readonly lagMs: number;
}

export class ReplicatedPair {
  readonly #source: Session;
  readonly #replica: Session;
  readonly #writers: readonly Session[];
  #committed = 0;

  private constructor(source: Session, replica: Session, writers: readonly Session[]) {
    this.#source = source;
    this.#replica = replica;
    this.#writers = writers;
  }

  /** Replication and durability keep MySQL's defaults, except that the replica may lack a binlog. */
  static async start(workspace: Workspace, hasOwnBinlog: boolean): Promise<ReplicatedPair> {
    const suffix = hasOwnBinlog ? 'default' : 'no-binlog';
    const replicaFlags = ['--server-id=2', ...(hasOwnBinlog ? [] : ['--skip-log-bin'])];
    const [sourceServer, replicaServer] = await Promise.all([
      startMysql(workspace, `source-${suffix}`, ['--server-id=1']),
      startMysql(workspace, `replica-${suffix}`, replicaFlags),
    ]);
    const [source, replica] = [await sourceServer.connect(), await replicaServer.connect()];
    const password = randomUUID().replaceAll('-', '');
    await source.query(`CREATE USER replicator IDENTIFIED BY '${password}';
      GRANT REPLICATION SLAVE ON *.* TO replicator;
      CREATE DATABASE shop;
      CREATE TABLE shop.counters (id INT PRIMARY KEY, n INT NOT NULL DEFAULT 0);
      INSERT INTO shop.counters (id) VALUES ${range(WORD_ROW + 1).map((id) => `(${id})`)}`);
    await replica.query(`CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1',
        SOURCE_PORT = ${sourceServer.port}, SOURCE_USER = 'replicator',
        SOURCE_PASSWORD = '${password}', SOURCE_SSL = 0, GET_SOURCE_PUBLIC_KEY = 1;
      START REPLICA;
      CREATE DATABASE unreplicated;
      CREATE TABLE unreplicated.counter (id INT PRIMARY KEY, n INT);
      INSERT INTO unreplicated.counter VALUES (1, 0)`);
    const [[[file, position] = []]] = await source.query(
      `SELECT local->>'$.binary_log_file', local->>'$.binary_log_position'
      FROM performance_schema.log_status`,
    );
    const [[[events] = []]] = await replica.query(
      `SELECT SOURCE_POS_WAIT('${file}', ${position}, ${CATCH_UP_TIMEOUT_MS / 1000})`,
    );
    if (events === null || Number(events) < 0) throw new Error('Replication did not start.');
    const writers = await Promise.all(range(PACED_CONNECTIONS).map(() => sourceServer.connect()));
    return new ReplicatedPair(source, replica, writers);
  }

  async readSetting(name: string): Promise<string> {
    const [rows] = await this.#replica.query(`SHOW GLOBAL VARIABLES LIKE '${name}'`);
    return String(rows[0]?.[1]);
  }

  async setAppliers(count: number): Promise<void> {
    await this.#replica.query(`STOP REPLICA SQL_THREAD;
      SET GLOBAL replica_parallel_workers = ${count};
      START REPLICA SQL_THREAD`);
    // The next measurement must not include the threads' start.
    await this.#write(this.#source, WORD_ROW);
    await this.#catchUp();
  }

  /** Writes to an idle source, and returns whether a SELECT right after the reply missed the write. */
  async isIdleReadStale(): Promise<boolean> {
    await sleep(5);
    await this.#write(this.#source, WORD_ROW);
    return (await this.#catchUp()) > 0;
  }

  /** Times one commit on the replica's own disk. A single applier pays this for every commit. */
  async timeReplicaCommitMs(): Promise<number> {
    const start = performance.now();
    await this.#replica.query('UPDATE unreplicated.counter SET n = n + 1 WHERE id = 1');
    return performance.now() - start;
  }

  /** Sends evenly spaced writes for half a second, and then one more. `Infinity` sends nonstop. */
  async burst(perSecond: number): Promise<BurstResult> {
    const [start, committedBefore] = [performance.now(), this.#committed];
    const elapsedMs = (): number => performance.now() - start;
    await Promise.all(
      this.#writers.map(async (session, first) => {
        for (let index = first; elapsedMs() < BURST_MS; index += PACED_CONNECTIONS) {
          const dueMs = (index * 1000) / perSecond;
          if (dueMs >= BURST_MS) return;
          if (dueMs > elapsedMs()) await sleep(dueMs - elapsedMs());
          await this.#write(session, index % PACED_ROWS);
        }
      }),
    );
    await this.#write(this.#source, WORD_ROW);
    const committedMs = elapsedMs();
    const backlog = await this.#catchUp();
    const appliedMs = elapsedMs();
    const writes = this.#committed - committedBefore;
    return {
      committedPerSecond: (writes * 1000) / committedMs,
      appliedPerSecond: (writes * 1000) / appliedMs,
      backlog,
      lagMs: appliedMs - committedMs,
    };
  }

  close(): void {
    for (const session of [this.#source, this.#replica, ...this.#writers]) session.destroy();
  }

  async #write(session: Session, id: number): Promise<void> {
    await session.query(increment(id));
    this.#committed++;
  }

  /** Polls until the replica shows every commit. Returns how many the first SELECT missed. */
  async #catchUp(): Promise<number> {
    const deadline = performance.now() + CATCH_UP_TIMEOUT_MS;
    const countMissing = async (): Promise<number> =>
      this.#committed - (await selectNumber(this.#replica, COUNT_WRITES));
    const backlog = await countMissing();
    for (let missing = backlog; missing !== 0; missing = await countMissing()) {
      if (performance.now() > deadline) throw new Error(`The replica lacks ${missing} commits.`);
      await sleep(1);
    }
    return backlog;
  }
}
