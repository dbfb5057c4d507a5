/**
 * `node scripts/drivers/run.ts`: runs the incidents' code samples with real drivers and a real MySQL.
 *
 * All samples need `mysqld` 8 or later on `PATH`. Node's drivers install automatically. The others:
 * - Python: SQLAlchemy, PyMySQL, Django and mysqlclient.
 * - Go: go-sql-driver/mysql 1.9 or later in `$GOPATH/src`.
 * - Java: a JDK, with HikariCP, SLF4J and a MySQL JDBC driver on `CLASSPATH`.
 * - Ruby: Active Record and mysql2.
 */
import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import { CASES, PARTIAL_CASE } from './cases.ts';
import { findMissingDrivers, startClient } from './client.ts';
import type { DriverCase } from './driver-case.ts';
import { requireMysqlVersion, startMysql } from './mysql-server.ts';
import { startProxy } from './proxy.ts';
import { Workspace } from './workspace.ts';

const mysqlVersion = requireMysqlVersion();

const filter = (process.argv[2] ?? '').toLowerCase();
const title = ({ sample, scenario }: DriverCase): string => `${sample.tool}: ${scenario.name}`;
const cases = [...CASES, PARTIAL_CASE].filter((each) => title(each).toLowerCase().includes(filter));
if (cases.length === 0) {
  console.error(`No case has "${filter}" in its name.`);
  process.exit(1);
}

console.log(`Installing the Node drivers and starting MySQL ${mysqlVersion} …`);
const missing = findMissingDrivers();
const workspace = new Workspace();
await workspace.installClients();
const server = await startMysql(workspace, 'server', [
  '--skip-log-bin',
  // The history list then shrinks as soon as purge can advance.
  '--innodb-purge-rseg-truncate-frequency=1',
]);
let databaseCount = 0;

/** Runs a case's scenario once, with its own database and proxy. */
async function runScenario({ scenario, program, wrap }: DriverCase, text: string) {
  const [database, code] = [`shop${++databaseCount}`, wrap?.(text) ?? text];
  const [admin, endpoint] = [await server.connect(), await startProxy(server.port)];
  const cleanups = [() => admin.destroy(), endpoint.close];
  const versions = [`MySQL ${mysqlVersion}`];
  try {
    await admin.query(`CREATE DATABASE ${database}; USE ${database};
      CREATE TABLE orders (id INT AUTO_INCREMENT PRIMARY KEY, coupon INT UNIQUE);
      CREATE TABLE accounts (id INT PRIMARY KEY, debits INT);
      INSERT INTO accounts VALUES (1, 0)`);
    const result = await scenario.run({
      code,
      database,
      admin,
      endpoint,
      folder: workspace.folder,
      async openSession() {
        const session = await server.connect(database);
        cleanups.push(() => session.destroy());
        return session;
      },
      async startClient(options) {
        assert.ok(program);
        const client = await startClient(workspace, {
          program,
          code,
          database,
          port: endpoint.port,
          flags: [],
          ...options,
        });
        cleanups.push(client.close);
        versions.unshift(client.version);
        return client;
      },
    });
    return { result, versions: versions.join(', ') };
  } finally {
    for (const cleanup of cleanups.reverse()) cleanup();
  }
}

function register(each: DriverCase): void {
  const { sample, unfixed, scenario, program = '' } = each;
  it(title(each), { skip: missing.get(program) ?? false, timeout: 300_000 }, async (test) => {
    const fixed = await runScenario(each, sample.code);
    assert.equal(fixed.result, scenario.withFix);
    const broken = await runScenario(each, unfixed);
    assert.equal(broken.result, scenario.withoutFix);
    test.diagnostic(`${fixed.versions} | with: ${fixed.result} | without: ${broken.result}`);
    if (sample.runWith && !fixed.versions.includes(`${sample.runWith}.`))
      test.diagnostic(
        `The page says "Run with ${sample.runWith}". Compare that with your version.`,
      );
  });
}

describe('code samples', () => {
  after(() => workspace.stopAll());
  describe('in a client', { concurrency: 7 }, () => {
    for (const each of cases) if (each.program) register(each);
  });
  // These cases measure purge, which any other open transaction would hold back.
  describe('in a SQL session', () => {
    for (const each of cases) if (!each.program) register(each);
  });
});
