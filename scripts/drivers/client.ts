/**
 * Runs a program of `clients/` with a sample in place of its SAMPLE comment. The program prints its
 * driver's version, and then one line for each request that it reads: a result, or "error …".
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Command, Workspace } from './workspace.ts';

/** Go finds its driver in GOPATH, where Debian installs it, and downloads nothing. */
const GO_ENV = { GO111MODULE: 'off', GOTOOLCHAIN: 'local', CGO_ENABLED: '0' };

/** For each program, a command that succeeds if its language and driver are installed. */
const PROBES = {
  'mysql2-pool.js': null,
  'mysql2-orders.js': null,
  'knex-pool.js': null,
  'sequelize-pool.js': null,
  'sqlalchemy-pool.py': ['python3', '-c', 'import sqlalchemy, pymysql'],
  'pymysql-connection.py': ['python3', '-c', 'import pymysql'],
  'django-read.py': ['python3', '-c', 'import django, MySQLdb'],
  'rails-read.rb': ['ruby', '-ractive_record', '-rmysql2', '-e0'],
  // This also fills Go's build cache, so that concurrent cases do not each compile the driver.
  'pool.go': ['go', 'build', 'github.com/go-sql-driver/mysql'],
  'hikari-pool.java': ['javap', 'com.zaxxer.hikari.HikariConfig'],
  'dns-cache.java': ['javac', '-version'],
} as const satisfies Record<string, Command | null>;

export type Program = keyof typeof PROBES;

const INTERPRETERS: Readonly<Record<string, Command>> = {
  '.js': [process.execPath],
  '.py': ['python3', '-u'],
  '.rb': ['ruby'],
  '.java': ['java', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'],
};

/** Maps each program that cannot run on this machine to the reason. */
export function findMissingDrivers(): ReadonlyMap<string, string> {
  const missing = new Map<string, string>();
  const env = { ...process.env, ...GO_ENV };
  for (const [program, probe] of Object.entries(PROBES))
    if (probe && spawnSync(probe[0], probe.slice(1), { env }).status !== 0)
      missing.set(program, `not installed: "${probe.join(' ')}" failed`);
  return missing;
}

export interface Client {
  readonly version: string;
  request(line: string): Promise<string>;
  close(): void;
}

interface ClientOptions {
  readonly program: Program;
  readonly code: string;
  readonly port: number;
  readonly database: string;
  /** Options for the interpreter. */
  readonly flags: readonly string[];
}

export async function startClient(workspace: Workspace, options: ClientOptions): Promise<Client> {
  const { program, code, port, database, flags } = options;
  const template = readFileSync(join(workspace.folder, program), 'utf8');
  const file = join(workspace.folder, database + extname(program));
  writeFileSync(
    file,
    template.replace(/^( *)(?:\/\/|#) SAMPLE$/m, (_, indent) => code.replace(/^/gm, indent)),
  );
  const interpreter = INTERPRETERS[extname(program)];
  if (!interpreter)
    await workspace.run(['go', 'build', '-ldflags=-s -w', '-o', `${file}.bin`, file], GO_ENV);
  const command: Command = interpreter ? [...interpreter, ...flags, file] : [`${file}.bin`];
  const { child, ended } = workspace.start(command, { DB_PORT: `${port}`, DB_NAME: database });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const readLine = async (): Promise<string> => {
    const { done, value } = await lines.next();
    if (done) throw new Error(`${program} exited:\n${await ended}`);
    return value;
  };
  return {
    version: await readLine(),
    request(line) {
      child.stdin.write(`${line}\n`);
      return readLine();
    },
    close: () => child.kill('SIGKILL'),
  };
}
