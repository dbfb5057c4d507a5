import { nextTask } from '../../../../app/clock/next-task.ts';
import { switchExperiment } from '../../../../app/experiments/turn-to.ts';
import { sessionNumber } from '../../../../app/store/sql-sessions.ts';
import { findPresetRun } from '../../../../scenario/openings.ts';
import { CLUSTER_ENDPOINT } from '../../../../sim/aurora/volume/topology.ts';
import { START_POSITION } from '../../../../sim/engine/time.ts';
import { isUp } from '../../../../status/components/machines.ts';
import { openFile, saveFile } from '../../header/scenario-files.ts';
import type { PageParts } from '../../hooks/page.ts';
import { focusWhenMounted } from '../../layout/regions.ts';
import type { PaletteLine } from './palette-lines.ts';

/** What can be done to the page and has no key: whoever wants it looks for it here. */
export const pageLines = (
  page: Pick<PageParts, 'questions' | 'player' | 'store' | 'sqlRunner'>,
): readonly PaletteLine[] => [
  fullScreenLine(page),
  {
    item: 'page anew',
    name: 'Start this run over',
    is: 'command',
    others: ['reset', 'restart', 'start over', 'begin anew', 'clear'],
    choose: () => beginAnew(page),
  },
  ...sqlLines(page),
  {
    item: 'page own write',
    name: 'Read your own write',
    is: 'command',
    others: [
      'write forwarding',
      'read after write',
      'read consistency',
      'aurora_replica_read_consistency',
    ],
    inTools: true,
    choose: () => offerOwnWrite(page),
  },
  ...QUESTIONS.map(({ question, name, others }) => ({
    item: `page lab ${question}`,
    name,
    is: 'Lab',
    others,
    inTools: true,
    choose: () => openExperiment(page, question),
  })),
  ...THEMES.map(({ theme, name, others }) => ({
    item: `page theme ${theme}`,
    name,
    is: 'setting',
    others,
    choose: () => page.store.getState().updateSettings({ theme }),
  })),
  {
    item: 'page picture',
    name: 'Save an image',
    is: 'share',
    others: ['screenshot', 'image', 'picture', 'png', 'svg'],
    choose: () => page.store.getState().openShareDialog('image'),
  },
  {
    item: 'page data',
    name: 'Export data for a spreadsheet',
    is: 'share',
    others: ['csv', 'excel', 'data'],
    choose: () => page.store.getState().openShareDialog('data'),
  },
  {
    item: 'page video',
    name: 'Record a video',
    is: 'share',
    others: ['video', 'film', 'movie', 'record', 'mp4', 'gif'],
    choose: () => page.store.getState().openShareDialog('video'),
  },
  {
    item: 'page web',
    name: 'Save as a web page',
    is: 'share',
    others: ['html', 'offline', 'web page'],
    choose: () => void saveWebPage(page),
  },
  {
    item: 'page embed',
    name: 'Embed this run in a page',
    is: 'share',
    others: ['embed', 'iframe', 'article', 'blog', 'slide'],
    choose: () => page.store.getState().openShareDialog('embed'),
  },
  {
    item: 'page open',
    name: 'Open a scenario file',
    is: 'command',
    others: ['load', 'import', 'upload', 'open a file', 'mysqldump', 'sql file', 'import csv'],
    choose: () => openFile(page),
  },
  {
    item: 'page save',
    name: 'Save this run as a file',
    is: 'share',
    others: ['save', 'json', 'file'],
    choose: () => saveFile(page),
  },
];

/** Its code needs what keeps the page offline, and nobody who looks for something else waits for that. */
async function saveWebPage(page: Pick<PageParts, 'player' | 'store'>): Promise<void> {
  try {
    const { savePage } = await import('../../export/save-page.ts');
    await savePage(page);
  } catch {
    page.store
      .getState()
      .toast('The web page export could not be loaded. Reload the page and try again.', {
        tone: 'problem',
      });
  }
}

const sqlLines = (page: Pick<PageParts, 'store'>): readonly PaletteLine[] => [
  {
    item: 'page sql',
    name: 'Open the SQL console',
    is: 'command',
    others: [
      'sql',
      'type sql',
      'query',
      'statement',
      'database console',
      'terminal',
      'shell',
      'prompt',
    ],
    inTools: true,
    choose: () => typeSql(page),
  },
  {
    item: 'page row',
    name: 'Find where a row is stored',
    is: 'command',
    others: ['where is my row', 'row', 'find a row', 'explain', 'which node has'],
    inTools: true,
    choose: () => typeSql(page, 'EXPLAIN SELECT * FROM orders WHERE id = 1010'),
  },
  {
    item: 'page column',
    name: 'Add a column to a table',
    is: 'command',
    others: ['alter table', 'online schema change', 'schema version', 'fast ddl', 'migration'],
    inTools: true,
    choose: () => typeSql(page, 'ALTER TABLE orders ADD COLUMN quantity INT NOT NULL DEFAULT 1'),
  },
  {
    item: 'page isolation',
    name: 'Choose an isolation level',
    is: 'command',
    others: ['isolation level', 'read committed', 'repeatable read'],
    inTools: true,
    choose: () => typeSql(page, 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED'),
  },
  {
    item: 'page open transaction',
    name: 'Keep a transaction open',
    is: 'command',
    others: ['long running transaction', 'long-running transaction', 'idle in transaction'],
    inTools: true,
    choose: () => typeSql(page, 'BEGIN; SELECT * FROM orders WHERE id = 1010'),
  },
  {
    item: 'page inject',
    name: 'Inject a fault with a query',
    is: 'command',
    others: ['fault injection', 'alter system', 'simulate disk failure', 'disk congestion'],
    inTools: true,
    choose: () =>
      typeSql(page, 'ALTER SYSTEM SIMULATE 50 PERCENT DISK FAILURE FOR INTERVAL 2 SECOND'),
  },
  {
    item: 'page deadlock',
    name: 'Cause a deadlock',
    is: 'command',
    others: ['deadlock', 'lock wait'],
    inTools: true,
    choose: () => offerDeadlock(page),
  },
];

const lockRow = (id: number): string => `UPDATE orders SET item = 'mine' WHERE id = ${id}`;

/** Two sessions of their own, which take two rows in opposite orders. */
function offerDeadlock({ store }: Pick<PageParts, 'store'>): void {
  const { openSession, setDraft, activateSession } = store.getState();
  const [first, second] = [openSession(CLUSTER_ENDPOINT), openSession(CLUSTER_ENDPOINT)];
  const then = `-- Run this, then run session ${sessionNumber(second)}, then run here: ${lockRow(1020)}`;
  setDraft(second, `BEGIN; ${lockRow(1020)}; ${lockRow(1010)}`);
  activateSession(first);
  typeSql({ store }, `${then}\nBEGIN; ${lockRow(1010)}`);
}

/** Leads to the box for SQL, with something to run in it: that of another session, where this one has other text. */
function typeSql({ store }: Pick<PageParts, 'store'>, text = ''): void {
  const { openPanel, sessions, activeSession, openSession, setDraft } = store.getState();
  openPanel('sql');
  const draft = sessions.find(({ id }) => id === activeSession)?.draft;
  if (text !== '' && text !== draft)
    setDraft(draft ? openSession(CLUSTER_ENDPOINT) : activeSession, text);
  // Each session has a box of its own, which is drawn by then.
  void nextTask().then(() => focusWhenMounted('sql'));
}

/** Inside a transaction a write is answered before it is durable, so a read at once comes too early. */
const OWN_WRITE = `SET aurora_replica_read_consistency = 'eventual';
BEGIN; INSERT INTO orders VALUES (902, 'ink');
SELECT * FROM orders WHERE id = 902; ROLLBACK`;

/** Leads to a session at a replica; one that is in use elsewhere stays as it is. */
function offerOwnWrite({ player, store }: Pick<PageParts, 'player' | 'store'>): void {
  const { sessions, openSession, activateSession, setEndpoint, toast } = store.getState();
  const replica = player.view().instances.find((each) => each.role === 'replica' && isUp(each));
  if (!replica) {
    toast('No read replica is running. Restart one, or open a scenario that has one.', {
      tone: 'problem',
    });
    return;
  }
  const free = sessions.find(
    ({ draft, history, endpoint }) =>
      ['', OWN_WRITE].includes(draft) && (history.length === 0 || endpoint === replica.id),
  );
  const id = free?.id ?? openSession(replica.id);
  activateSession(id);
  setEndpoint(id, replica.id);
  typeSql({ store }, OWN_WRITE);
}

const THEMES = [
  { theme: 'dark', name: 'Dark theme', others: ['dark mode', 'night mode', 'black'] },
  { theme: 'light', name: 'Light theme', others: ['light mode', 'day mode', 'white', 'bright'] },
  { theme: 'system', name: 'System theme', others: ['automatic theme'] },
] as const;

function fullScreenLine({ store }: Pick<PageParts, 'store'>): PaletteLine {
  const isFull = document.fullscreenElement !== null;
  return {
    item: 'page full screen',
    name: isFull ? 'Exit full screen' : 'Full screen',
    is: 'command',
    others: ['fullscreen', 'maximise', 'maximize', 'projector'],
    why: document.fullscreenEnabled ? undefined : REFUSED,
    choose: () => {
      const request = isFull
        ? document.exitFullscreen()
        : document.documentElement.requestFullscreen();
      request.catch(() => store.getState().toast(REFUSED, { tone: 'problem' }));
    },
  };
}

const REFUSED = 'This browser does not allow full screen here.';

/** What the laboratory can be asked. */
const QUESTIONS = [
  {
    question: 'rules',
    name: 'Compare quorum rules',
    others: ['compare rules', 'compare quorums', '2 of 3', 'alternatives', 'monte carlo'],
  },
  {
    question: 'quorum',
    name: 'How often is a quorum lost?',
    others: ['probability', 'durability', 'nines', 'mttf', 'availability', 'risk of data loss'],
  },
  {
    question: 'recovery',
    name: 'How long does recovery take?',
    others: ['recovery time', 'log replay'],
  },
  {
    question: 'throughput',
    name: 'How does throughput scale with instance size?',
    others: ['throughput by size', 'benchmark', 'sysbench'],
  },
  {
    question: 'broken',
    name: 'Break a rule and see what is lost',
    others: ['break a rule', 'bug', 'mutation', 'fuzz', 'counterexample'],
  },
] as const;

function openExperiment({ store }: Pick<PageParts, 'store'>, question: string): void {
  switchExperiment(store, question);
  store.getState().setTab('lab');
}

/** The same scenario and seed from where it opens, without what was done in it. Undo leads back. */
function beginAnew({ player, store }: Pick<PageParts, 'player' | 'store'>): void {
  const { scenario, seed } = player.run();
  const opening = findPresetRun(scenario.id);
  const interventions = opening?.run.interventions ?? [];
  // Another object is another world: the run is shown from there on, and not at the present moment.
  player.replaceRun(
    { scenario: { ...scenario }, seed, interventions },
    opening?.at ?? START_POSITION,
  );
  store.getState().toast('The run started over', { action: 'undo' });
}
