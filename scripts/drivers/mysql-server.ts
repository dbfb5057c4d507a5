/** Starts a private MySQL server. It reads no option files and listens only on loopback. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Workspace } from './workspace.ts';

/** The part of a mysql2 connection that the tests use. mysql2 is installed only while they run. */
export interface Session {
  readonly threadId: number;
  query(sql: string): Promise<[rows: unknown[][]]>;
  destroy(): void;
}

export interface MysqlServer {
  readonly port: number;
  /** Opens an administrator's session, which bypasses the proxy. */
  connect(database?: string): Promise<Session>;
}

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

export async function startMysql(workspace: Workspace): Promise<MysqlServer> {
  const path = (name: string): string => join(workspace.folder, name);
  const user = process.getuid?.() === 0 ? ['--user=root'] : [];
  const mysqld = ['mysqld', '--no-defaults', `--datadir=${path('data')}`, ...user] as const;
  await workspace.run([...mysqld, '--initialize-insecure']);
  const [port, password, socketPath] = [await findFreePort(), randomUUID(), path('socket')];
  writeFileSync(
    path('init.sql'),
    `ALTER USER root@localhost IDENTIFIED BY '${password}';
    CREATE USER app;
    GRANT SELECT, INSERT, UPDATE ON \`shop%\`.* TO app;`,
  );
  const { child, ended } = workspace.start([
    ...mysqld,
    `--port=${port}`,
    `--socket=${socketPath}`,
    `--init-file=${path('init.sql')}`,
    '--bind-address=127.0.0.1',
    '--mysqlx=OFF',
    '--skip-name-resolve',
    '--skip-log-bin',
    // The proxy must be able to read the statements.
    '--tls-version=',
    // The history list then shrinks as soon as purge can advance.
    '--innodb-purge-rseg-truncate-frequency=1',
  ]);
  await new Promise<void>((resolve, reject) => {
    createInterface(child.stderr).on('line', (line) => {
      if (line.includes('ready for connections')) resolve();
    });
    void ended.then((log) => reject(new Error(`mysqld did not start:\n${log}`)));
  });
  const mysql = createRequire(path('package.json'))('mysql2/promise');
  const options = {
    socketPath,
    user: 'root',
    password,
    rowsAsArray: true,
    multipleStatements: true,
  };
  return { port, connect: (database) => mysql.createConnection({ ...options, database }) };
}
