/** Starts a private MySQL server. It reads no option files and listens only on loopback. */
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Command, Workspace } from './workspace.ts';

interface TextQuery {
  readonly sql: string;
  typeCast(field: {
    readonly type: string;
    string(encoding: string): string | null;
    buffer(): Buffer | null;
  }): unknown;
}

/** The part of a mysql2 connection that the tests use. mysql2 is installed only while they run. */
export interface Session {
  readonly threadId: number;
  query(sql: string | TextQuery): Promise<[rows: unknown[][]]>;
  on(event: 'error', listener: (error: Error) => void): void;
  destroy(): void;
}

export interface MysqlServer {
  readonly port: number;
  /** Opens an administrator's session, which bypasses the proxy. */
  connect(database?: string): Promise<Session>;
  /** Ends the server with SIGKILL, which leaves it no time to write anything. */
  kill(): Promise<void>;
  /** Starts it again on the same data. Resolves to its process ID once it accepts connections. */
  restart(): Promise<number | undefined>;
}

/** Aurora MySQL 3's defaults. */
export const AURORA_DEFAULTS = [
  '--skip-log-bin',
  '--default-time-zone=+00:00',
  '--character-set-server=utf8mb4',
  '--collation-server=utf8mb4_0900_ai_ci',
];

export async function selectNumber(session: Session, sql: string): Promise<number> {
  const [rows] = await session.query(sql);
  return Number(rows[0]?.[0]);
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Returns the version of the `mysqld` on `PATH`, or exits with advice on installing one. */
export function requireMysqlVersion(): string {
  const banner =
    spawnSync('mysqld', ['--no-defaults', '--version'], { encoding: 'utf8' }).stdout ?? '';
  const version = /Ver ([\d.]+)/.exec(banner)?.[1];
  if (version && Number.parseInt(version, 10) >= 8 && !banner.includes('MariaDB')) return version;
  console.error(`These tests need mysqld from MySQL 8 or later (not MariaDB) on PATH. For example:
  micromamba create -p ~/mysql -c conda-forge mysql-server
  export PATH=~/mysql/bin:$PATH`);
  process.exit(1);
}

async function launch(workspace: Workspace, command: Command) {
  const running = workspace.start(command);
  await new Promise<void>((resolve, reject) => {
    createInterface(running.child.stderr).on('line', (line) => {
      if (line.includes('ready for connections')) resolve();
    });
    void running.ended.then((log) => reject(new Error(`mysqld did not start:\n${log}`)));
  });
  return running;
}

/** Starts a server in the workspace's subfolder `name`, with `flags` added to its command line. */
export async function startMysql(
  workspace: Workspace,
  name: string,
  flags: readonly string[],
): Promise<MysqlServer> {
  const path = (file: string): string => join(workspace.folder, name, file);
  mkdirSync(join(workspace.folder, name));
  const user = process.getuid?.() === 0 ? ['--user=root'] : [];
  const mysqld = ['mysqld', '--no-defaults', `--datadir=${path('data')}`, ...user] as const;
  await workspace.run([...mysqld, '--initialize-insecure']);
  const [port, password, socketPath] = [await findFreePort(), randomUUID(), path('socket')];
  // Every server creates its own accounts, so these statements must not reach a replica.
  writeFileSync(
    path('init.sql'),
    `SET sql_log_bin = 0;
    ALTER USER root@localhost IDENTIFIED BY '${password}';
    CREATE USER IF NOT EXISTS app;
    GRANT SELECT, INSERT, UPDATE ON \`shop%\`.* TO app;`,
  );
  const command: Command = [
    ...mysqld,
    `--port=${port}`,
    `--socket=${socketPath}`,
    `--init-file=${path('init.sql')}`,
    '--bind-address=127.0.0.1',
    '--mysqlx=OFF',
    '--skip-name-resolve',
    // The proxy must be able to read the statements.
    '--tls-version=',
    ...flags,
  ];
  let running = await launch(workspace, command);
  const mysql = createRequire(join(workspace.folder, 'package.json'))('mysql2/promise');
  const options = {
    socketPath,
    user: 'root',
    password,
    rowsAsArray: true,
    multipleStatements: true,
    // Like the mysql client, count the rows that a statement changes, not those that it finds.
    flags: ['-FOUND_ROWS'],
  };
  return {
    port,
    connect: (database) => mysql.createConnection({ ...options, database }),
    async kill() {
      running.child.kill('SIGKILL');
      await running.ended;
    },
    async restart() {
      running = await launch(workspace, command);
      return running.child.pid;
    },
  };
}
