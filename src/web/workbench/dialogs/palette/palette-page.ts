import { isSaveDataOn } from '../../../../app/browser/save-data.ts';
import { nextTask } from '../../../../app/clock/next-task.ts';
import { switchExperiment } from '../../../../app/lab/switch-experiment.ts';
import { startOver } from '../../../../app/run/start-over.ts';
import { sessionNumber } from '../../../../app/store/sql-sessions.ts';
import type { ShareTab } from '../../../../app/store/ui-state.ts';
import { listRunUserData } from '../../../../app/user-data/route-user-data.ts';
import { describeUserData } from '../../../../scenario/files/user-data.ts';
import { TALK_FRAGMENT } from '../../../../scenario/tours/talk.ts';
import { CLUSTER_ENDPOINT, INITIAL_WRITER_ID } from '../../../../sim/aurora/volume/topology.ts';
import { isUp } from '../../../../status/components/nodes.ts';
import { COMPARE_REPLICAS_LABEL } from '../../../frame/header.tsx';
import type { PageServices } from '../../../kit/hooks/page.ts';
import { focusWhenMounted } from '../../../kit/regions.ts';
import { downloadApp } from '../../../offline/download-app.ts';
import { saveStandalonePage } from '../../../share/export/save-page.ts';
import { downloadRunFile, promptOpenFile } from '../../../share/run-file.ts';
import { hasStatechart } from '../../actions/actions.ts';
import type { PaletteEntry } from './palette-entries.ts';

/** Returns the entries for page-level commands that have no keyboard shortcut. */
export const pageCommandEntries = (): readonly PaletteEntry[] => [
  fullScreenEntry(),
  {
    id: 'page anew',
    name: 'Start this run over',
    category: 'command',
    keywords: ['reset', 'restart', 'start over', 'begin anew', 'clear'],
    onSelect: ({ app, store }) => {
      startOver(app.player);
      store.getState().toast('The run started over', { action: 'undo' });
    },
  },
  ...SQL_COMMANDS.map((entry) => ({ ...entry, category: 'command', needsWorkbench: true })),
  ...(isSaveDataOn() ? [DOWNLOAD_APP_ENTRY] : []),
  {
    id: 'page own write',
    name: 'Read your own write',
    category: 'command',
    keywords: [
      'write forwarding',
      'read after write',
      'read consistency',
      'aurora_replica_read_consistency',
    ],
    needsWorkbench: true,
    onSelect: prepareReadOwnWriteDemo,
  },
  {
    id: 'page replicas',
    name: COMPARE_REPLICAS_LABEL,
    category: 'view',
    description:
      'Aurora’s replica shares its storage. MySQL’s copies the database, and applies a binlog.',
    keywords: [
      ...['standby', 'read replica', 'read replicas', 'lag', 'replica lag'],
      ...['compare replicas', 'MySQL replica', 'compare with a MySQL replica'],
      ...['RDS read replica', 'binlog replication', 'logical replication', 'relay log', 'appliers'],
      ...['replica_parallel_workers', 'Seconds_Behind_Source', 'Seconds_Behind_Master'],
    ],
    onSelect: ({ headerActions }) => headerActions.leadTo('replicas'),
  },
  {
    id: 'page statechart',
    name: 'Show a statechart',
    category: 'command',
    description: 'The XState machine that runs the selected component, or else the writer.',
    keywords: ['xstate', 'state machine', 'state chart', 'state diagram', 'FSM'],
    needsWorkbench: true,
    onSelect: showStatechart,
  },
  {
    id: 'page talk',
    name: 'Give the talk',
    category: 'command',
    description: 'A ready-made tour of how Aurora works, for a room and a clicker.',
    keywords: ['talk', 'clicker', 'ready-made tour', 'give a talk', 'conference', 'meetup'],
    onSelect: ({ links }) => void links.open(TALK_FRAGMENT),
  },
  ...EXPERIMENTS.map(({ experiment, name, keywords }) => ({
    id: `page lab ${experiment}`,
    name,
    category: 'Lab',
    keywords,
    needsWorkbench: true,
    onSelect: ({ store }: PageServices) => {
      switchExperiment(store, experiment);
      store.getState().setTab('lab');
    },
  })),
  ...THEMES.map(({ theme, name, keywords }) => ({
    id: `page theme ${theme}`,
    name,
    category: 'setting',
    keywords,
    onSelect: ({ store }: PageServices) => store.getState().updateSettings({ theme }),
  })),
  ...FILE_ENTRIES,
];

const shareEntry = (id: string, name: string, tab: ShareTab, keywords: string[]): PaletteEntry => ({
  id: `page ${id}`,
  name,
  category: 'share',
  keywords,
  onSelect: ({ store }) => store.getState().openShareDialog(tab),
});

const FILE_ENTRIES: readonly PaletteEntry[] = [
  {
    id: 'page tour',
    name: 'Make a tour',
    category: 'share',
    description:
      'Put moments and exercises in one link, with your own captions. Use it as slides or as homework.',
    keywords: [
      'tour',
      'add this moment',
      'caption',
      'bookmark',
      'slides',
      'homework',
      'teaching',
      'annotate',
    ],
    onSelect: (page) =>
      page.store.getState().openShareDialog(page.links.tours.state.getState() ? 'link' : 'tour'),
  },
  shareEntry('picture', 'Save an image', 'image', ['screenshot', 'image', 'picture', 'png', 'svg']),
  shareEntry('data', 'Export data for a spreadsheet', 'data', ['csv', 'excel', 'data']),
  shareEntry('trace', 'Export a trace', 'data', ['Perfetto', 'ShiViz', 'Mermaid']),
  shareEntry('video', 'Record a video', 'video', [
    'video',
    'make a video',
    'film',
    'movie',
    'record',
    'mp4',
    'gif',
  ]),
  {
    id: 'page web',
    name: 'Save as a web page',
    category: 'share',
    keywords: ['html', 'offline', 'web page'],
    onSelect: (page) => {
      const tour = page.links.tours.state.getState()?.tour;
      void saveStandalonePage(page.app, tour && { tour });
    },
  },
  shareEntry('embed', 'Embed this run in a page', 'embed', [
    'embed',
    'iframe',
    'article',
    'blog',
    'slide',
  ]),
  {
    id: 'page open',
    name: 'Open a scenario file',
    category: 'command',
    keywords: ['load', 'import', 'upload', 'open a file', 'mysqldump', 'sql file', 'import csv'],
    onSelect: promptOpenFile,
  },
  {
    id: 'page save',
    name: 'Save this run as a file',
    category: 'share',
    keywords: ['save', 'json', 'file'],
    onSelect: (page) => {
      const includes = describeUserData(listRunUserData(page));
      if (includes) page.store.getState().toast(`Run saved. ${includes}`);
      downloadRunFile(page.app);
    },
  },
];

/** Offered only under Save-Data, because the app is otherwise cached in the background. */
const DOWNLOAD_APP_ENTRY: PaletteEntry = {
  id: 'page download app',
  name: 'Download Redoscope for offline use',
  category: 'command',
  keywords: ['offline', 'save data', 'data saver', 'cache', 'install'],
  onSelect: ({ store }) => void downloadApp(store),
};

/** Commands that open the SQL console, most of them with an example. */
const SQL_COMMANDS: readonly Omit<PaletteEntry, 'category'>[] = [
  {
    id: 'page sql',
    name: 'Open the SQL console',
    keywords: [
      'sql',
      'type sql',
      'query',
      'statement',
      'database console',
      'terminal',
      'shell',
      'prompt',
    ],
    onSelect: openSqlConsole,
  },
  {
    id: 'page row',
    name: 'Find where a row is stored',
    keywords: ['where is my row', 'row', 'find a row', 'explain', 'which node has'],
    onSelect: (page) => openSqlConsole(page, 'EXPLAIN SELECT * FROM orders WHERE id = 1010'),
  },
  {
    id: 'page column',
    name: 'Add a column to a table',
    keywords: ['alter table', 'online schema change', 'schema version', 'fast ddl', 'migration'],
    onSelect: (page) =>
      openSqlConsole(page, 'ALTER TABLE orders ADD COLUMN quantity INT NOT NULL DEFAULT 1'),
  },
  {
    id: 'page isolation',
    name: 'Choose an isolation level',
    keywords: ['isolation level', 'read committed', 'repeatable read'],
    onSelect: (page) =>
      openSqlConsole(page, 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED'),
  },
  {
    id: 'page open transaction',
    name: 'Keep a transaction open',
    keywords: ['long running transaction', 'long-running transaction', 'idle in transaction'],
    onSelect: (page) => openSqlConsole(page, 'BEGIN; SELECT * FROM orders WHERE id = 1010'),
  },
  {
    id: 'page inject',
    name: 'Inject a fault with a query',
    keywords: ['fault injection', 'alter system', 'simulate disk failure', 'disk congestion'],
    onSelect: (page) =>
      openSqlConsole(page, 'ALTER SYSTEM SIMULATE 50 PERCENT DISK FAILURE FOR INTERVAL 2 SECOND'),
  },
  {
    id: 'page deadlock',
    name: 'Cause a deadlock',
    keywords: ['deadlock', 'make a deadlock', 'lock wait'],
    onSelect: prepareDeadlockDemo,
  },
];

const lockRowSql = (id: number): string => `UPDATE orders SET item = 'mine' WHERE id = ${id}`;

/** Opens two new SQL sessions with statements that lock the same two rows in opposite orders. */
function prepareDeadlockDemo({ store }: Pick<PageServices, 'store'>): void {
  const { openSession, setDraft, activateSession } = store.getState();
  const [first, second] = [openSession(CLUSTER_ENDPOINT), openSession(CLUSTER_ENDPOINT)];
  const instructions = `-- Run this, then run session ${sessionNumber(second)}, then run here: ${lockRowSql(1020)}`;
  setDraft(second, `BEGIN; ${lockRowSql(1020)}; ${lockRowSql(1010)}`);
  activateSession(first);
  openSqlConsole({ store }, `${instructions}\nBEGIN; ${lockRowSql(1010)}`);
}

/**
 * Opens and focuses the SQL console, prefilled with `text`. If the active session has a different
 * draft, the text goes into a new session.
 */
function openSqlConsole({ store }: Pick<PageServices, 'store'>, text = ''): void {
  const { openPanel, sessions, activeSession, openSession, setDraft } = store.getState();
  openPanel('sql');
  const draft = sessions.find(({ id }) => id === activeSession)?.draft;
  if (text !== '' && text !== draft)
    setDraft(draft ? openSession(CLUSTER_ENDPOINT) : activeSession, text);
  // Each session has its own input, so wait for the active session's input to render.
  void nextTask().then(() => focusWhenMounted('sql'));
}

/**
 * An example in which a session fails to read its own write. Inside a transaction, a write returns
 * before it is durable, so an immediate read on the replica does not see it.
 */
const READ_OWN_WRITE_SQL = `SET aurora_replica_read_consistency = 'eventual';
BEGIN; INSERT INTO orders VALUES (902, 'ink');
SELECT * FROM orders WHERE id = 902; ROLLBACK`;

/**
 * Opens a SQL session on a replica with the read-your-own-write example. Sessions that are in use
 * for something else are left unchanged.
 */
function prepareReadOwnWriteDemo({ player, store }: Pick<PageServices, 'player' | 'store'>): void {
  const { sessions, openSession, activateSession, setEndpoint, toast } = store.getState();
  const replica = player.view().instances.find((each) => each.role === 'replica' && isUp(each));
  const problem = 'No read replica is running. Restart one, or open a scenario that has one.';
  if (!replica) return void toast(problem, { tone: 'problem' });
  const unusedSession = sessions.find(
    ({ draft, history, endpoint }) =>
      ['', READ_OWN_WRITE_SQL].includes(draft) && (history.length === 0 || endpoint === replica.id),
  );
  const id = unusedSession?.id ?? openSession(replica.id);
  activateSession(id);
  setEndpoint(id, replica.id);
  openSqlConsole({ store }, READ_OWN_WRITE_SQL);
}

const THEMES = [
  { theme: 'dark', name: 'Dark theme', keywords: ['dark mode', 'night mode', 'black'] },
  { theme: 'light', name: 'Light theme', keywords: ['light mode', 'day mode', 'white', 'bright'] },
  { theme: 'system', name: 'System theme', keywords: ['automatic theme'] },
] as const;

function fullScreenEntry(): PaletteEntry {
  const isFull = document.fullscreenElement !== null;
  return {
    id: 'page full screen',
    name: isFull ? 'Exit full screen' : 'Full screen',
    category: 'command',
    keywords: ['fullscreen', 'maximise', 'maximize', 'projector'],
    disabledReason: document.fullscreenEnabled ? undefined : FULL_SCREEN_DENIED_TEXT,
    onSelect: ({ store }) => {
      const request = isFull
        ? document.exitFullscreen()
        : document.documentElement.requestFullscreen();
      request.catch(() => store.getState().toast(FULL_SCREEN_DENIED_TEXT, { tone: 'problem' }));
    },
  };
}

const FULL_SCREEN_DENIED_TEXT = 'This browser does not allow full screen here.';

const EXPERIMENTS = [
  {
    experiment: 'rules',
    name: 'Compare quorum rules',
    keywords: ['compare rules', 'compare quorums', '2 of 3', 'alternatives', 'monte carlo'],
  },
  {
    experiment: 'quorum',
    name: 'How often is a quorum lost?',
    keywords: ['probability', 'durability', 'nines', 'mttf', 'availability', 'risk of data loss'],
  },
  {
    experiment: 'recovery',
    name: 'How long does recovery take?',
    keywords: ['recovery time', 'log replay'],
  },
  {
    experiment: 'throughput',
    name: 'How does throughput scale with instance size?',
    keywords: ['throughput by size', 'benchmark', 'sysbench'],
  },
  {
    experiment: 'broken',
    name: 'Break a rule and see what is lost',
    keywords: ['break a rule', 'bug', 'mutation', 'fuzz', 'counterexample'],
  },
] as const;

function showStatechart({ player, store, headerActions }: PageServices): void {
  const { selection, requestChart } = store.getState();
  const { instances } = player.view();
  const { id = INITIAL_WRITER_ID } = instances.find(({ role }) => role === 'writer') ?? {};
  const subject =
    selection && hasStatechart(selection) ? selection : ({ kind: 'instance', id } as const);
  requestChart(subject);
  headerActions.inspect(subject);
}
