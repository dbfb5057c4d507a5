import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { createPausedTestApp } from '../../../../app/app.testkit.ts';
import { EMPTY_VERDICT } from '../../../../app/selectors/verdict.ts';
import { CODE_SAMPLES } from '../../../../lessons/incidents/code-samples.ts';
import { MYSQL_ERROR } from '../../../../sim/aurora/application/mysql-errors.ts';
import { mysqlErrorMessage } from '../../../../sim/aurora/application/mysql-messages.ts';
import { type PaletteEntry, rankEntries } from './palette-entries.ts';
import { findErrorEntry, guessErrorSource } from './palette-errors.ts';
import { CHAPTER_KEYWORDS, COMMAND_KEYWORDS } from './palette-keywords.ts';
import { orderResults } from './palette-order.ts';
import { allPaletteEntries } from './palette-results.ts';
import { isDirectMatch } from './palette-score.ts';
import { findTopicEntry } from './palette-topics.ts';

const { app } = await createPausedTestApp();

beforeAll(() => {
  vi.stubGlobal('document', { fullscreenElement: null, fullscreenEnabled: true });
});
afterAll(() => {
  vi.unstubAllGlobals();
});

function entriesFor(text: string): readonly PaletteEntry[] {
  const view = app.player.view();
  const summary = { view, branches: [], checker: { ...EMPTY_VERDICT, invariantCount: 17 } };
  return allPaletteEntries(app, summary, text);
}

/** Returns the ID of the entry that Enter would run for a query. */
const topEntryId = (query: string): string | undefined =>
  orderResults(query, [], entriesFor(query))[0]?.id;

it.each([
  ['where is my row', 'question row'],
  ['find a row', 'page row'],
  ['aws', 'do bill'],
  ['1 TB', 'do terabyte'],
  ['terabyte', 'do terabyte'],
  ['large database', 'do terabyte'],
  ['write forwarding', 'page own write'],
  ['quorum', 'chapter s05'],
  ['Four of six', 'chapter s05'],
  ['3 of 6', 'chapter s05'],
  ['how many copies', 'question quorum'],
  ['fail-over', 'word failover'],
  ['fail over', 'w fail-over'],
  ['failover time', 'question failover'],
  ['recovery', 'question failover'],
  ['redo log size', 'question failover'],
  ['innodb_log_file_size', 'question failover'],
  ['xstate', 'page statechart'],
  ['state machine', 'page statechart'],
  ['statechart', 'page statechart'],
  ['what is aurora', 'question your-write'],
  ['split brain', 'chapter s18'],
  ['consistency', 'chapter s08'],
  ['repair', 'chapter s10'],
  ['disk full', 'question row'],
  ['what is a page', 'word page'],
  ['vdl', 'word VDL'],
  ['VCL', 'word VCL'],
  ['SCL', 'word SCL'],
  ['LSN', 'word LSN'],
  ['what does VDL mean?', 'word VDL'],
  ['multi-AZ', 'question failures'],
  ['multi az', 'question failures'],
  ['Paxos', 'system raft-paxos'],
  ['raft', 'system raft-paxos'],
  ['Spanner', 'system spanner'],
  ['aurora vs spanner', 'system spanner'],
  ['Neon', 'system neon'],
  ['dsql', 'system aurora-dsql'],
  ['paper', 'paper guide'],
  ['cache', 'word buffer cache'],
  ['backup', 'word backup'],
  ['puzzles', 'chapter s15'],
  ['a lagging replica', 'puzzle late-replica'],
  ['how does it work', 'do chapter'],
  ['tutorial', 'course'],
  ['course', 'course'],
  ['table of contents', 'course'],
  ['reset progress', 'course'],
  ['practice quorum', 'practice-quorum'],
  ['practice vdl', 'practice-vdl'],
  ['practice page', 'practice-page'],
  ['practice recovery', 'practice-recovery'],
  ['cluster', 'do view-cluster'],
  ['storage nodes', 'do view-cluster'],
  ['log', 'do view-log'],
  ['space time', 'do view-spacetime'],
  ['timeline', 'do view-spacetime'],
  ['messages over time', 'do view-spacetime'],
  ['fleet', 'do terabyte'],
  ['chart', 'do view-metrics'],
  ['latency', 'do view-metrics'],
  ['compare', 'do view-compare'],
  ['mysql', 'do view-compare'],
  ['lab', 'do view-lab'],
  ['experiment', 'do view-lab'],
  ['compare rules', 'page lab rules'],
  ['2 of 3', 'page lab rules'],
  ['probability', 'page lab quorum'],
  ['durability', 'page lab quorum'],
  ['break a rule', 'page lab broken'],
  ['fuzz', 'page lab broken'],
  ['cost', 'do bill'],
  ['table', 'do as-table'],
  ['rebuild a page', 'do page-from-log'],
  ['coalesce', 'do page-from-log'],
  ['simple', 'do simple'],
  ['all tools', 'do simple'],
  ['partition', 'do isolate'],
  ['network failure', 'c isolate-zone'],
  ['zone down', 'c crash-zone'],
  ['kill az a', 'a crash-zone'],
  ['kill AZ B', 'b crash-zone'],
  ['kill availability zone a', 'a crash-zone'],
  ['partition zone b', 'b isolate-zone'],
  ['kill a zone', 'c crash-zone'],
  ['az a', 'see zone A'],
  ['outage', 'c crash-zone'],
  ['slow disk', 'c4 slow'],
  ['packet loss', 'c4 drop'],
  ['promote', 'r1 promote'],
  ['kill', 'do crash'],
  ['node failure', 'do crash'],
  ['insert', 'do write'],
  ['traffic', 'do workload'],
  ['pause', 'do play'],
  ['speed', 'do faster'],
  ['undo', 'do undo'],
  ['zoom', 'do zoom-in'],
  ['search', 'do filter'],
  ['seed', 'do scenario'],
  ['Add a replica', 'a add-instance'],
  ['add replica', 'a add-instance'],
  ['add a read replica', 'a add-instance'],
  ['more replicas', 'a add-instance'],
  ['scale reads', 'a add-instance'],
  ['help', 'do help'],
  ['shortcuts', 'do help'],
  ['share', 'do share'],
  ['export', 'do share'],
  ['link', 'do copy-link'],
  ['pdf', 'do print'],
  ['presentation', 'do presenting'],
  ['colour blind', 'do colours-okabe-ito'],
  ['fullscreen', 'page full screen'],
  ['dark mode', 'page theme dark'],
  ['sql', 'page sql'],
  ['reset', 'page anew'],
  ['screenshot', 'page picture'],
  ['csv', 'page data'],
  ['import', 'page open'],
  ['import csv', 'page open'],
  ['sql file', 'page open'],
  // Aurora features that are not modeled.
  ['clone', 'do about'],
  ['backtrack', 'do about'],
  ['global database', 'do about'],
  ['serverless', 'do about'],
  ['save', 'page save'],
  ['html', 'page web'],
  ['video', 'page video'],
  ['rules', 'page rules'],
  ['gif', 'page video'],
  ['mp4', 'page video'],
  ['breakpoint', 'do pause-on-failure'],
  ['reboot', 'do crash'],
  ['deadlock', 'page deadlock'],
  ['isolation level', 'page isolation'],
  ['reproduce', 'do copy-link'],
  ['long running transaction', 'page open transaction'],
  ['one-way partition', 'w cut-control'],
  // Former labels of buttons and menu items.
  ['legend', 'do legend'],
  ['data table', 'do as-table'],
  ['show the view as a table', 'do as-table'],
  ['follow one write', 'do follow'],
  ['kill mode', 'do crash'],
  ['theme', 'page theme dark'],
  ['keyboard help', 'do help'],
  ['settings', 'do settings'],
  ['scenario settings', 'do scenario'],
  ['about', 'do about'],
  ['history', 'do panel-account'],
  ['undo the last intervention', 'do undo'],
  ['redo', 'do redo'],
  ['switch back', 'do switch-back'],
  ['copy link', 'do copy-link'],
  ['print this moment', 'do print'],
  ['open a scenario file', 'page open'],
  ['save this run as a file', 'page save'],
  ['console', 'do panel-sql'],
  ['inspector', 'do panel-inspect'],
  ['show inspector and events', 'do panel-inspect'],
  ['show the console', 'do panel'],
  ['show all protection groups', 'groups all'],
  ['protection group of the newest write', 'groups newest'],
  ['repeat', 'do loop'],
  ['guided pace', 'do guided-pace'],
  ['timeline in beats', 'do beats-scale'],
  ['pause on a lost write quorum', 'do pause-on-quorum-lost'],
  ['zoom in', 'do zoom-in'],
  ['steady', 'do workload'],
  // Entities that the diagram omits while the cluster is healthy.
  ['control plane', 'see service control'],
  ['object store', 'see service S3'],
  ['copy on b1', 'see segment 0/c'],
  ['1290', 'incident read-only'],
  ['ERROR 1290', 'incident read-only'],
  ['history list length', 'incident history-list'],
  ['auto scaling', 'incident one-reader'],
  ['new readers not used', 'incident one-reader'],
  ['new replica gets no traffic', 'incident one-reader'],
  ['incidents', 'list incidents'],
  ['drill', 'drill'],
  ['terraform', 'drill'],
  ['caption', 'page tour'],
  ['bookmark', 'page tour'],
  ['slides', 'page tour'],
  ['homework', 'page tour'],
  ['zone cut off', 'c isolate-zone'],
  ['colours: monochrome', 'do colours-monochrome'],
  ['self-healing', 'chapter s10'],
  ['read view', 'word read point'],
  ['knex', 'sample read-only/discard Node.js · Knex'],
  ['sequelize', 'sample read-only/discard Node.js · Sequelize 6'],
  ['pool_pre_ping', 'sample read-only/discard Python · SQLAlchemy'],
  ['perfetto', 'page trace'],
  [
    'The MySQL server is running with the --read-only option so it cannot execute this statement',
    'incident read-only',
  ],
  ['ERROR 1836 (HY000): Running in read-only mode', 'incident read-only'],
  ['Lost connection to MySQL server during query', 'incident duplicate'],
  [
    "pymysql.err.OperationalError: (2013, 'Lost connection to MySQL server during query')",
    'incident duplicate',
  ],
  ["ERROR 1062 (23000): Duplicate entry '1290' for key 'orders.PRIMARY'", 'incident duplicate'],
  [
    "ERROR 2003 (HY000): Can't connect to MySQL server on 'db.example.org:3306' (110)",
    'incident one-zone',
  ],
  ['ERROR 1213 (40001): Deadlock found when trying to get lock', 'page deadlock'],
  ['Table orders has no column qty. Available columns: id, item.', 'page sql'],
])('query “%s” ranks %s first', (query, item) => {
  expect(topEntryId(query)).toBe(item);
});

const PASTED_SENTENCES = {
  'question your-write': [
    'Is a write applied in memory or on disk?',
    'How does Aurora apply writes? (In-memory or directly on disk?)',
    '## Does Aurora Apply Writes in Memory or Directly on Disk?',
    'Storage nodes **periodically flush modified pages to disk asynchronously**.',
    'The actual modification to data pages happens asynchronously in the background.',
    'Each storage node applies the redo log to its in-memory cache first before writing to disk.',
    'memory or disk',
    'do updates go to RAM first',
  ],
  'question page': [
    'Aurora reads the Redo Logs and reconstructs the page on demand.',
    'Storage nodes use a page cache to speed up reads and reduce disk I/O.',
    'page cache',
  ],
  'question row': [
    'Does redo go to all storage nodes?',
    'Why do redo logs go to all storage nodes, even though each node contains only part of the data?',
    'Redo logs are NOT broadcast to all storage nodes',
    'Nodes that do not store the relevant data simply ignore the log entry.',
    'does every node get every write',
    'How do several databases share storage?',
    'How Does Aurora Handle Multiple Databases in a Cluster?',
    'All databases in an Aurora cluster share the same distributed storage layer.',
    'multiple databases',
  ],
  'chapter s04': [
    'What happens inside a storage node?',
    'Amazon Aurora Storage Nodes – Behind the Scenes',
    'What are Aurora Storage Nodes?',
    'How Aurora Storage Nodes Are Structured',
    'how do storage nodes work internally',
  ],
};

it.each(Object.entries(PASTED_SENTENCES))('finds %s from a reader’s own words', (id, queries) => {
  expect(queries.filter((query) => topEntryId(query) !== id)).toEqual([]);
});

it.each([
  ['Table 1', ['SIGMOD 2017 §3.2']],
  ['Figure 4', ['SIGMOD 2017 §3.3', 'SIGMOD 2018 §2.4']],
  ['fig. 4 2018', ['SIGMOD 2018 §2.4']],
])(
  'query “%s” matches only the paper sections that contain that table or figure',
  (query, sections) => {
    expect([
      ...new Set(rankEntries(query, entriesFor(query)).map(({ category }) => category)),
    ]).toEqual(sections);
  },
);

it.each(['cockroach', 'kafka', 'mongo atlas', 'table 99'])('query “%s” has no results', (query) => {
  expect(rankEntries(query, entriesFor(query))).toEqual([]);
});

it.each(['clone', 'czone', 'rplc', 'kz', 'giv', 'isol', 'corru'])(
  'query “%s” does not rank an entry that changes the run first',
  (query) => {
    expect(rankEntries(query, entriesFor(query))[0]?.changesRun).toBeFalsy();
  },
);

it('has unique entry IDs, and keywords only for entries that exist', () => {
  const items = entriesFor('anything').map(({ id }) => id);
  expect(new Set(items).size).toBe(items.length);
  const keywordIds = [...Object.keys(COMMAND_KEYWORDS), ...Object.keys(CHAPTER_KEYWORDS)];
  expect(keywordIds.filter((id) => !items.some((item) => item.endsWith(` ${id}`)))).toEqual([]);
});

it.each([
  ['1290', 'incident read-only'],
  ['1291', 'record'],
])('reads %s as an error number if an incident has it, and otherwise as an LSN', (query, id) => {
  const jump = { id: 'record', name: 'Inspect record', category: 'record', onSelect: () => {} };
  const ids = orderResults(query, [jump], entriesFor(query)).map((entry) => entry.id);
  expect(ids[0]).toBe(id);
  expect(ids).toContain('record');
});

const resultIds = (query: string): readonly string[] =>
  orderResults(query, [], entriesFor(query)).map(({ id }) => id);

it.each(Object.values(MYSQL_ERROR))('finds MySQL error %i with or without its prefix', (error) => {
  const message = mysqlErrorMessage(error);
  expect(topEntryId(message)).toMatch(/incident/);
  expect(topEntryId(`ERROR ${error} (HY000): ${message}`)).toBe(topEntryId(message));
  expect(topEntryId(`ERROR ${error}`)).toMatch(/incident/);
});

it.each(Object.entries(CODE_SAMPLES))('finds %s by each driver that it names', (key, samples) => {
  for (const name of samples.flatMap(({ tool }) => tool.replace(/ [\d.]+\+/, '').split(' · ')))
    expect(resultIds(name), name).toContain(`incident ${key.split('/')[0]}`);
});

const SENTENCE = /['`]([A-Z$][^'`\n]{22,}\.)['`]/g;
const REJECTION = new RegExp(`\\b(?:err|rejectSql)\\(\\s*${SENTENCE.source}`, 'g');

it.each([
  ...['client', 'forwarding', 'instance', 'replica', 'writer'].map(
    (folder) => [`sim/aurora/${folder}`, SENTENCE] as const,
  ),
  ...['sim', 'sql', 'scenario/files', 'scenario/links', 'analysis/drill'].map(
    (folder) => [folder, REJECTION] as const,
  ),
])('finds something for every error message in src/%s', (folder, pattern) => {
  const messages = readdirSync(`src/${folder}`, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test|\.testkit)\.ts$/.test(file))
    .flatMap((file) => [...readFileSync(`src/${folder}/${file}`, 'utf8').matchAll(pattern)])
    .map(([, message = '']) => message.replace(/\$\{[^}]*\}/g, '7'));
  const entries = entriesFor('anything');
  expect(messages).not.toEqual([]);
  const unexplained = messages.filter((message) => !findErrorEntry(message, entries));
  expect(unexplained.filter((message) => !guessErrorSource(message, entries))).toEqual([]);
  expect(unexplained.filter((message) => findTopicEntry(message, entries))).toEqual([]);
});

/** Returns the queries that do not list `id` among their first results. */
const missing = (id: string, queries: readonly string[], count = 1): readonly string[] =>
  queries.flatMap((query) => {
    const ids = resultIds(query).slice(0, count);
    return ids.includes(id) ? [] : `${query} finds ${ids.join(', ')}`;
  });

it.each([
  ['word log stream', 'synchronous', 'asynchronous', 'synchronous replication'],
  ['word commit queue', 'synchronous commit'],
  [
    'chapter s04',
    'What happens to the redo log afterwards?',
    'what happens to redo records after the commit',
    'Where does the redo go next?',
    'Is the redo log kept forever?',
  ],
  ['word CPL', 'CPL', 'consistency point', 'consistency points'],
  ['word two-phase commit', '2PC', 'two-phase commit', 'two phase commit'],
  ['question only-log', 'write amplification', 'FRM'],
  ['question row', '64 TB', '128 TiB'],
  ['word coalescing', 'materialization', 'log applicator'],
  ['word VCL', 'Compute the VCL and the VDL.', 'compute VCL'],
  ['chapter s05', 'How does the writer work out how much of the log is durable?'],
  ['word SCL', 'State the SCL of each segment.'],
  ['word PGMRPL', 'Q3 (5 points): Define the PGMRPL and say what it is used for.'],
  ['word VDL', 'A transaction commits when the VDL passes its commit record.'],
])('ranks %s first for its other names, and in a sentence', (id, ...queries) => {
  expect(missing(id, queries)).toEqual([]);
});

it('leads questions about the standby to Compare, which draws it beside a replica', () => {
  const queries = [
    'standby',
    'can I read from the standby',
    'Does a stand-by serve reads?',
    'standby vs replica',
    'Multi-AZ vs read replica',
    'read replicas or multi az',
    'What is the difference between Multi-AZ and a read replica?',
  ];
  expect(missing('page replicas', queries, 3)).toEqual([]);
});

it('offers both replicas among the first three results for their terms', () => {
  const queries = [
    ...['read replica', 'read replicas', 'lag', 'replica lag', 'MySQL replica'],
    ...['binlog replication', 'Seconds_Behind_Source'],
    'How do Aurora replicas differ from MySQL replicas?',
    'RDS read replica vs Aurora replica',
  ];
  expect(missing('page replicas', queries, 3)).toEqual([]);
});

it('leads questions about sharding and nodes to the 1 TB database', () => {
  const queries = [
    'does each storage node hold the whole database',
    'Does every node have a full copy?',
    'how many storage nodes',
    'How many nodes does Aurora use?',
    'are there only six storage nodes',
    'is Aurora sharded',
    'Does Aurora shard my data?',
    'sharding',
    'How is the data spread across nodes?',
  ];
  expect(missing('do terabyte', queries, 3)).toEqual([]);
  expect(topEntryId('How many nodes must acknowledge a write?')).not.toBe('do terabyte');
});

it('leads questions about deleting old redo to garbage collection', () => {
  const queries = [
    'when is old redo deleted',
    'When are redo logs deleted?',
    'deleting old redo',
    'Does Aurora ever delete the log?',
    'how are old log records cleaned up',
    'Does the log grow forever?',
    'Are redo records removed after they are applied?',
    'Old redo logs are discarded.',
  ];
  expect(missing('word garbage collection', queries)).toEqual([]);
  const others = ['Why does a replica discard redo?', 'What redo does a DELETE write?'];
  expect(others.map(topEntryId)).not.toContain('word garbage collection');
});

const EXERCISES = {
  'practice-vdl': [
    'Compute the VCL and the VDL.',
    'Given the table of SCLs below, what is the PGCL of each protection group?',
    '(b) Find the volume complete LSN after C2 acknowledges record 212.',
    'Select the correct value of the VDL from the table.',
  ],
  'practice-quorum': [
    'How many storage nodes can fail before writes stop?',
    'Two nodes in different zones are unreachable. State whether reads and writes can proceed.',
    'Does the database remain available for writes if it loses an entire AZ?',
  ],
  'practice-recovery': [
    'Which transactions survive the crash of the writer?',
    'After a crash, three segments reply with SCLs 40, 44 and 47. Where is the log truncated?',
    'The writer crashes at this point. List the records that are discarded.',
  ],
  'practice-page': [
    'Give the value of row 7 at read point 1004.',
    'Write down the contents of page 9 as of LSN 310.',
  ],
  'question three': [
    'Show that any read quorum intersects any write quorum.',
    'Prove that two write quorums always overlap.',
  ],
  'word gossip': ['Describe how gossip repairs a hole in the log of a segment.'],
  'word epoch': ['Exercise 4: Explain how epochs keep an old primary from writing.'],
  'word MTR': ['True or false: a replica may expose half of a mini-transaction.'],
  'word LAL': ['What would go wrong without the LSN allocation limit?'],
  'word replica lag': ['Name two factors that increase replica lag.'],
  'word quorum set': ['Draw the quorum sets during a membership change.'],
  'word F/T': ['Calculate the storage cost with three full segments and three tail segments.'],
  'question only-log': ['Count the network I/Os of one commit in mirrored MySQL.'],
  'paper sigmod17-3-2-log': ['What is meant by "the log is the database"?'],
  'paper sigmod18-3-1': ['Why is it safe for the writer to read from a single segment?'],
  'system raft-paxos': ['Compare Aurora’s commit protocol with Paxos.'],
};

it.each(Object.entries(EXERCISES))(
  'finds %s from an exercise, and not the SQL console',
  (id, queries) => {
    expect(missing(id, queries, 4)).toEqual([]);
    expect(queries.filter((query) => resultIds(query).includes('page sql'))).toEqual([]);
  },
);

const OPERATOR_MESSAGES = {
  'incident read-only': [
    'Started cross AZ failover to DB instance: shop-2',
    'Completed customer initiated failover to DB instance: shop-2',
    'A new writer was promoted. Restarting database as a reader.',
    'PG::ReadOnlySqlTransaction: ERROR:  cannot execute INSERT in a read-only transaction',
    'pq: cannot execute UPDATE in a read-only transaction',
    'ERROR: cannot set transaction read-write mode during recovery (SQLSTATE 0A000)',
    'Error 1290 (HY000): The MySQL server is running with the --super-read-only option',
    'dial tcp 10.0.0.9:3306: connect: connection refused',
    'psql: error: connection to server at "db" (10.0.0.9), port 5432 failed: FATAL:  the database system is starting up',
  ],
  'incident hang': [
    '[mysql] 2025/03/02 10:14:07 packets.go:37: read tcp 10.0.1.4:51234->10.0.0.9:3306: i/o timeout',
    'driver: bad connection',
    'django.db.utils.InterfaceError: connection already closed',
    'write tcp 10.0.1.4:51234->10.0.0.9:3306: write: broken pipe',
    'psycopg2.OperationalError: SSL connection has been closed unexpectedly',
    'PG::ConnectionBad: PQconsumeInput() server closed the connection unexpectedly',
    'HikariPool-1 - Connection is not available, request timed out after 30000ms.',
    'org.postgresql.util.PSQLException: An I/O error occurred while sending to the backend.',
  ],
  'incident one-zone': [
    'dial tcp 10.0.0.9:5432: connect: no route to host',
    'Cluster failover failed, check the health of your cluster instances and try again.',
  ],
  'incident duplicate': ['ERROR: duplicate key value violates unique constraint "orders_pkey"'],
  'incident history-list': ['ERROR: canceling statement due to conflict with recovery'],
  'page deadlock': ['pq: deadlock detected'],
};

it.each(Object.entries(OPERATOR_MESSAGES))('finds %s from an operator’s message', (id, queries) => {
  expect(missing(id, queries)).toEqual([]);
});

it('sends SQL to the console, even with a typo or with Aurora’s terms as names', () => {
  const queries = [
    ...['SELECT * FROM orders', 'selec id form orders', 'SLECT * FROM segment WHERE page = 3'],
    ...["insert into orders values (1, 'the pen')", "UPDTE orders SET item = 'x' WHERE id = 1."],
    ...['BEGIN;', 'explain select * from orders', 'create table gap (epoch int)', 'SELECT 1'],
    ...[
      'DELTE FROM orders WHERE id < 5;',
      'mysql> SELECT VDL FROM volume;',
      'ISNERT INTO t (a) VALUE (1)',
    ],
    "ERROR 1064 (42000): You have an error in your SQL syntax; check the manual near 'FORM t' at line 1",
    'Column id cannot be NULL: give it a value.',
  ];
  expect(missing('page sql', queries)).toEqual([]);
});

it('finds every term that the primer sets in bold', () => {
  const bold = readFileSync('docs/primer.md', 'utf8').matchAll(/\*\*([^*]+)\*\*/g);
  const terms = [...bold]
    .map(([, term = '']) => term.replace(/\s+/g, ' '))
    .filter((term) => !/^\d/.test(term));
  const ownTerms = terms.splice(terms.indexOf('scenario'));
  expect(terms.length).toBeGreaterThan(30);
  expect(terms.filter((term) => !resultIds(term).some((id) => id.startsWith('word ')))).toEqual([]);
  expect(ownTerms.filter((term) => resultIds(term).length === 0)).toEqual([]);
});

it('finds the terms and abbreviations of the papers', () => {
  const terms =
    `ARIES, AZ+1, B+-tree, back pressure, binlog, boxcar, checkpoint, correlated failure, CRC, data block,
    DDL, double-write, DynamoDB, EBS, EC2, garbage collection, group commit, heat management, host manager, hot log,
    InnoDB, IOPS, jitter, LAL, latch, lease, MTTF, MTTR, MVCC, OLTP, ORM, PPS, ragged edge, RDS, S3, SaaS, SCN,
    segment chain, snapshot isolation, SSD, storage driver, SWF, SysBench, tail segment, torn page, TPC-C,
    volume geometry, VPC, Vr, Vw, WAL, ZDP`.split(/,\s+/);
  const entries = entriesFor('anything');
  expect(terms.filter((term) => !isDirectMatch(rankEntries(term, entries)[0], term))).toEqual([]);
});

it('finds each section of the papers by its title, with or without its number', () => {
  const entries = entriesFor('anything');
  const sections = entries.filter(({ id }) => id.startsWith('paper '));
  for (const { id, category, keywords = [] } of sections) {
    const titles = keywords.filter((keyword) => /^[\d.]+ [A-Z]/.test(keyword));
    if (/^paper sigmod[\d-]+$/.test(id)) expect(titles, category).not.toEqual([]);
    for (const query of titles.flatMap((title) => [title, title.replace(/^\S+ /, '')]))
      expect(
        orderResults(query, [], entries).map((entry) => entry.id),
        query,
      ).toContain(id);
  }
  expect(topEntryId('3. THE LOG IS THE DATABASE')).toBe('paper sigmod17-3-2');
  expect(topEntryId('The Burden of Amplified Writes')).toBe('paper sigmod17-3-1');
  expect(topEntryId('Using Quorum Sets to Reduce Costs.')).toBe('paper sigmod18-4-2');
});

it('claims no relation to an error that it does not know', () => {
  const message = "Error writing file '/tmp/MYabc' (Errcode: 28 - No space left on device)";
  const serverError = `ERROR 3 (HY000): ${message}`;
  for (const query of [message, serverError])
    expect(
      orderResults(query, [], entriesFor(query)).map(({ matchReason }) => matchReason),
    ).not.toContain('Related to this error');
  expect(resultIds(serverError)).not.toContain('page open');
});

it.each(['failover', 'crash recovery', 'checkpoint'])(
  'offers the story’s part on failover right after the term “%s”',
  (query) => {
    const [term, part] = orderResults(query, [], entriesFor(query));
    expect([term?.category, part?.id]).toEqual(['term', 'question failover']);
  },
);
