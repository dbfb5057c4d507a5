/** The failures that the samples must survive. Each reports what the application experienced. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from './client.ts';
import { type Session, selectNumber } from './mysql-server.ts';
import type { Endpoint, ReadOnlyError } from './proxy.ts';

interface Fixture {
  /** The sample's text, or the code that lacks the fix. */
  readonly code: string;
  readonly folder: string;
  readonly database: string;
  readonly endpoint: Endpoint;
  readonly admin: Session;
  openSession(): Promise<Session>;
  startClient(options?: { code?: string; flags?: readonly string[] }): Promise<Client>;
}

export interface Scenario {
  readonly name: string;
  /** The results that `run` must return. */
  readonly withFix: string;
  readonly withoutFix: string;
  run(fixture: Fixture): Promise<string>;
}

const POOL_SIZE = 4;

/** Sends rounds of requests that fill the pool, and returns the replies. */
async function sendRounds(client: Client, request: string, rounds: number): Promise<string[]> {
  const replies: string[] = [];
  for (let i = 0; i < rounds; i++)
    replies.push(
      ...(await Promise.all(Array.from({ length: POOL_SIZE }, () => client.request(request)))),
    );
  return replies;
}

const countOk = (replies: readonly string[]) => replies.filter((reply) => reply === 'ok').length;

export const demotedWriter = (errno: ReadOnlyError, request: string): Scenario => ({
  name: `error ${errno} in a ${request}`,
  withFix: '20 of 20 writes succeed',
  withoutFix: '0 of 20 writes succeed',
  async run({ endpoint, admin, startClient }) {
    const client = await startClient();
    assert.deepEqual(await sendRounds(client, request, 1), Array(POOL_SIZE).fill('ok'));
    endpoint.instance = { readOnlyError: errno };
    endpoint.resetConnections();
    // DNS stays stale for 100 requests, so no pool can escape by reconnecting late.
    assert.equal(countOk(await sendRounds(client, request, 25)), 0);
    assert.ok(endpoint.instance.hasReceivedWrite);
    endpoint.instance = {};
    // Each pooled connection may fail once more before it is discarded.
    const early = countOk(await sendRounds(client, request, 5));
    const late = countOk(await sendRounds(client, request, 5));
    assert.equal(
      await selectNumber(admin, 'SELECT COUNT(*) FROM orders'),
      POOL_SIZE + early + late,
    );
    return `${late} of 20 writes succeed`;
  },
});

export const FAILED_TRANSACTION: Scenario = {
  name: 'a transaction throws, and its connection is reused',
  withFix: 'orders: 1',
  withoutFix: 'orders: 2',
  async run({ admin, startClient }) {
    const client = await startClient();
    assert.match(await client.request('abandon'), /^error/);
    assert.equal(await client.request('transaction'), 'ok');
    return `orders: ${await selectNumber(admin, 'SELECT COUNT(*) FROM orders')}`;
  },
};

export const SILENT_WRITER: Scenario = {
  name: 'the writer goes silent',
  withFix: 'times out, then ok',
  withoutFix: 'still waiting after 30 s',
  async run({ endpoint, startClient }) {
    const client = await startClient();
    assert.equal(await client.request('statement'), 'ok');
    endpoint.instance.isSilent = true;
    endpoint.instance = {};
    const reply = await Promise.race([
      client.request('statement'),
      sleep(30_000, null, { ref: false }),
    ]);
    if (reply === null) return 'still waiting after 30 s';
    assert.match(reply, /^error/);
    return `times out, then ${await client.request('statement')}`;
  },
};

export const MOVED_ENDPOINT: Scenario = {
  name: 'the endpoint leads to another instance',
  withFix: 'the pool moves',
  withoutFix: 'the pool stays',
  async run({ endpoint, startClient }) {
    const client = await startClient();
    assert.equal(await client.request('statement'), 'ok');
    endpoint.instance = {};
    for (let second = 0; second < 35; second++) {
      await sleep(1000);
      assert.equal(await client.request('statement'), 'ok');
    }
    return endpoint.instance.hasReceivedWrite ? 'the pool moves' : 'the pool stays';
  },
};

/** The JVM resolves names from a private hosts file, through its usual cache. */
export const changedAddress = (setting: 'flag' | 'file'): Scenario => ({
  name: 'an address changes from 127.0.0.1 to 127.0.0.2',
  withFix: '127.0.0.2',
  withoutFix: '127.0.0.1',
  async run({ code, folder, database, startClient }) {
    const [hosts, security] = [
      join(folder, `${database}.hosts`),
      join(folder, `${database}.security`),
    ];
    writeFileSync(hosts, '127.0.0.1 cluster.test');
    writeFileSync(security, setting === 'file' ? code : '');
    const flags = [`-Djdk.net.hosts.file=${hosts}`, `-Djava.security.properties=${security}`];
    if (setting === 'flag' && code) flags.push(code);
    const client = await startClient({ flags });
    assert.equal(await client.request('cluster.test'), '127.0.0.1');
    writeFileSync(hosts, '127.0.0.2 cluster.test');
    await sleep(2000);
    return client.request('cluster.test');
  },
});

/** A second database, which never receives the write, stands in for a lagging replica. */
export const LAGGING_REPLICA: Scenario = {
  name: 'the replica lacks the new order',
  withFix: 'found',
  withoutFix: 'missing',
  async run({ admin, database, startClient }) {
    await admin.query(`CREATE DATABASE ${database}_replica;
      CREATE TABLE ${database}_replica.orders LIKE orders;
      INSERT INTO orders (id) VALUES (1)`);
    return (await startClient()).request('1');
  },
};

/** Updates a row while a report's transaction is open, and then watches the history list. */
export const openReport = (remedy: 'kill' | 'isolation'): Scenario => ({
  name: remedy === 'kill' ? 'KILL ends the first transaction listed' : 'a report stays open',
  withFix: 'history is purged',
  withoutFix: 'history is kept',
  async run({ code, admin, openSession }) {
    const [bystander, report] = [await openSession(), await openSession()];
    if (remedy === 'isolation' && code) await report.query(code);
    await report.query('BEGIN; SELECT * FROM accounts');
    await admin.query('UPDATE accounts SET debits = debits + 1;'.repeat(300));
    // trx_started has a resolution of one second.
    await sleep(1100);
    await bystander.query('BEGIN; SELECT * FROM accounts');
    if (remedy === 'kill' && code) {
      const thread = await selectNumber(admin, code);
      assert.equal(thread, report.threadId);
      await admin.query(`KILL ${thread}`);
    }
    const length = `SELECT count FROM information_schema.innodb_metrics
      WHERE name = 'trx_rseg_history_len'`;
    for (let second = 0; second < 15; second++) {
      if ((await selectNumber(admin, length)) < 300) return 'history is purged';
      await sleep(1000);
    }
    return 'history is kept';
  },
});
