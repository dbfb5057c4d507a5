/** Runs in which the writer crashes during a write, for testing the picture of a recovery. */
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { TestCluster } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { NoteType } from '../../sim/aurora/notes/notes.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import {
  advanceWriteLifecycle,
  followWrite,
  type WriteLifecycle,
} from '../requests/write/write-lifecycle.ts';
import { deriveClusterModel } from './cluster-model.ts';
import type { ClusterSource } from './options.ts';

/** An act to apply, or the type of the next note to wait for. */
type Step = Act | NoteType;

const kill = (...ids: string[]): Act[] => ids.map((target) => ({ op: 'crash', target }));
const restart = (...ids: string[]): Act[] => ids.map((target) => ({ op: 'restore', target }));
const MAX_EVENTS = 30_000;
/** A short failure detection timeout saves simulating seconds of idle time. */
const detection = {
  ...SIX_COPIES_PRESET.config.detection,
  heartbeatUs: 50_000,
  instanceUs: 200_000,
};
const WARM_UP: Step[] = ['commit-returned', 'commit-returned', 'commit-returned', 'commit-queued'];
const SURVIVES: Step[] = [...WARM_UP, 'acked', ...kill('W'), 'volume-opened'];
const cutOff = (...to: string[]): Act => ({ op: 'partition', from: ['W'], to, on: true });
const ONLY_ON_A1: Step[] = [
  ...WARM_UP,
  cutOff('A2', 'B1', 'B2', 'C1', 'C2'),
  'acked',
  ...kill('W', 'A1'),
  'volume-opened',
];

interface RecoveryCase {
  readonly steps: readonly Step[];
  /** Following the write keeps it in view after many later ones. */
  readonly follows?: 'write' | 'recovery';
  readonly config?: Partial<ClusterConfig>;
}

const CASES = {
  survived: { steps: [...WARM_UP, ...kill('C1'), 'acked', ...kill('W'), 'volume-opened'] },
  'never sent': { steps: ['commit-queued', ...kill('W'), 'volume-opened'] },
  annulled: { steps: ONLY_ON_A1 },
  truncated: {
    steps: [...ONLY_ON_A1, 'commit-returned', ...restart('A1'), 'truncated'],
    follows: 'write',
  },
  gap: { steps: [...WARM_UP, { op: 'drop-next', target: 'B1' }, 'gap-found', ...kill('W')] },
  'second failover': {
    steps: [
      ...SURVIVES,
      'commit-returned',
      'commit-queued',
      'acked',
      ...kill('R1'),
      'volume-opened',
    ],
    config: { replicas: 2 },
  },
  'two failovers in a row': {
    steps: [...SURVIVES, ...kill('R1'), 'volume-opened'],
    config: { replicas: 2 },
  },
  'killed in recovery': { steps: [...WARM_UP, ...kill('W'), 'recovery-answered', ...kill('R1')] },
  restarted: { steps: [...WARM_UP, 'acked', ...kill('W'), ...restart('W'), 'volume-opened'] },
  'new instance': { steps: [...kill('R1'), ...SURVIVES] },
  'no read quorum': {
    steps: [
      ...WARM_UP,
      ...kill('W', 'A1', 'A2', 'B1', 'C1'),
      'recovery-answered',
      'recovery-answered',
    ],
  },
  'no write quorum': {
    steps: [...WARM_UP, 'acked', { op: 'crash-zone', az: 'A' }, ...kill('C1'), 'recovery-points'],
  },
  '3 of 6': {
    steps: [
      ...WARM_UP,
      cutOff('B2', 'C1', 'C2'),
      'commit-returned',
      ...kill('W', 'A1', 'A2', 'B1'),
      'volume-opened',
    ],
    config: { mutations: ['three-writes'] },
  },
  '6 of 6': { steps: SURVIVES, config: { quorumModel: '6/6' } },
  '2 of 3': { steps: SURVIVES, config: { quorumModel: '2/3' } },
} satisfies Record<string, RecoveryCase>;

export const RECOVERY_CASES = Object.keys(CASES) as (keyof typeof CASES)[];

/** Returns the write that was the latest at `timeUs`, followed through the later events. */
function writeAt(events: readonly AuroraEvent[], timeUs: number): WriteLifecycle | null {
  let write: WriteLifecycle | null = null;
  for (const event of events) {
    if (event.timeUs < timeUs) write = advanceWriteLifecycle(write, event);
    else if (write) write = followWrite(write, event);
  }
  return write;
}

/** Runs a case to its last step. `records` are those of the last write before the last crash. */
export function runRecoveryCase(name: keyof typeof CASES) {
  const { steps, config, follows = 'recovery' }: RecoveryCase = CASES[name];
  const interventions: Intervention[] = [];
  const start = () =>
    new TestCluster({ ...SIX_COPIES_PRESET.config, detection, ...config }, interventions, {
      seed: 114,
    });
  let events: AuroraEvent[] = [];
  const replay = (): TestCluster => {
    events = [];
    return start().watch((event) => events.push(event));
  };
  let cluster = replay();
  let records: number[] = [];
  for (const step of steps) {
    if (typeof step === 'string') {
      const seen = cluster.notesOf(step).length;
      const hasNote = () => cluster.notesOf(step).length > seen;
      cluster.runUntil(() => hasNote() || events.length > MAX_EVENTS, 900);
      if (!hasNote()) throw new Error(`${name}: no ${step} note`);
      continue;
    }
    const { timeUs } = cluster.kernel.position;
    interventions.push({ at: { timeUs: timeUs + 1, n: 0 }, act: step });
    cluster = replay().runTo((timeUs + 1) / 1_000);
    const mtrs = cluster.notesOf('mtr-closed');
    if (step.op.startsWith('crash'))
      records = mtrs
        .filter(({ txn }) => txn === mtrs.at(-1)?.txn)
        .flatMap((mtr) => mtr.records.map(({ lsn }) => lsn));
  }
  const view = buildClusterView(cluster.kernel);
  const [group] = view.groups;
  if (!group) throw new Error('the volume has no protection group');
  const crashUs = interventions.findLast(({ act }) => act.op === 'crash')?.at.timeUs ?? 0;
  const source: ClusterSource = {
    view,
    group,
    write: follows === 'write' ? writeAt(events, crashUs) : null,
    page: null,
    eventsNewestFirst: () => events.toReversed(),
    inspect: (read) => read(cluster.kernel),
  };
  return { cluster, source, records, follows, model: deriveClusterModel(source, { follows }) };
}
