import { SIX_NODE_VOLUME } from '../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../sim/aurora/settings/config.ts';
import { millis, seconds } from '../sim/engine/time.ts';
import { BASE_CONFIG, IDLE_CONFIG, LIGHT_WORKLOAD } from './demonstrations/base-config.ts';
import { DEMONSTRATIONS } from './demonstrations/demonstrations.ts';
import { HOME_PRESET } from './home-run.ts';
import type { Run, Scenario } from './run.ts';
import { SIX_COPIES_PRESET } from './six-copies.ts';
import { TERABYTE_PRESET } from './terabyte-run.ts';

/**
 * The named starting points for runs. Links and files store a run as a diff against one of these
 * presets, so a preset's ID and settings must never change (the golden link tests check this). Its
 * title and description may be reworded.
 */

/** A scenario that lists only the settings in which it differs from `BASE_CONFIG`. */
interface PresetSpec extends Pick<Scenario, 'id' | 'title' | 'says'> {
  readonly config: Partial<ClusterConfig>;
  readonly lengthUs?: number;
}

function definePreset({ config, lengthUs = seconds(1), ...text }: PresetSpec): Scenario {
  return { ...text, config: { ...BASE_CONFIG, ...config }, lengthUs };
}

export const PRESETS: readonly [Scenario, ...Scenario[]] = [
  definePreset({
    id: 'first-write',
    title: 'First write',
    says: 'Small transactions run one after another. Each redo record is sent to six segments, and the transaction commits once four of them acknowledge it.',
    config: {},
  }),
  definePreset({
    id: 'quiet',
    title: 'Quiet',
    says: 'The cluster has no load. Send a write, run a query, or kill a storage node to see what happens.',
    config: IDLE_CONFIG,
  }),
  definePreset({
    id: 'busy',
    title: 'Busy',
    says: 'Clients run 2,000 transactions per second. Watch the writer batch redo records while many commits wait at once.',
    config: { connections: 16, workload: { ...LIGHT_WORKLOAD, perSecond: 2_000 } },
  }),
  definePreset({
    id: 'rough-day',
    title: 'Disk latency spikes',
    says: '1% of disk operations take 20 ms longer, and a few messages are lost. Commit latency barely changes, because a write quorum needs only the fastest 4 of 6 acks.',
    config: { lossPpm: 100, tailPpm: 10_000, tailUs: millis(20) },
    lengthUs: seconds(2),
  }),
  definePreset({
    id: 'lossy',
    title: 'Lossy network',
    says: 'The network drops 2% of messages. Watch segments detect gaps in their logs and fill them by gossip.',
    config: { lossPpm: 20_000 },
    lengthUs: seconds(2),
  }),
  definePreset({
    id: 'tiny-cache',
    title: 'Tiny buffer cache',
    says: 'The buffer cache holds only 16 pages, so reads often miss. Watch storage nodes reconstruct the missing pages from redo records.',
    config: {
      cachePages: 16,
      builtPages: 2,
      workload: { ...LIGHT_WORKLOAD, readPermille: 700, skewPermille: 0 },
    },
  }),
  definePreset({
    id: 'limit-20',
    title: 'LSN allocation limit of 20',
    says: 'The writer may run only 20 LSNs ahead of the durable LSN (VDL). Run an UPDATE of every row in shop.orders to see back-pressure stall the writer until storage catches up.',
    config: { allocationLimit: 20 },
  }),
  definePreset({
    id: 'paper',
    title: 'LSN allocation limit of 10 million',
    says: 'The writer may run 10 million LSNs ahead of the durable LSN (VDL), as in the 2017 paper. Back-pressure almost never applies.',
    config: { allocationLimit: 10_000_000 },
  }),
  definePreset({
    id: 'one-group',
    title: 'One protection group',
    says: 'The whole volume fits in one protection group, so every write goes to the same six segments.',
    config: { groups: 1, pagesPerGroup: 31, hostsPerZone: 2 },
  }),
  definePreset({
    id: 'many-replicas',
    title: 'Fifteen read replicas',
    says: 'The cluster has 15 read replicas, the maximum in Aurora. Each receives the redo stream from the writer, and commits wait for none of them.',
    config: { replicas: 15, workload: { ...LIGHT_WORKLOAD, readPermille: 500 } },
  }),
  definePreset({
    id: 'no-replicas',
    title: 'No read replicas',
    says: 'The writer is the only instance. Storage still keeps six copies of the data, but there is no read replica to promote in a failover.',
    config: {
      replicas: 0,
    },
  }),
  definePreset({
    id: 'latency-check',
    title: 'Commit latency baseline',
    says: 'Each transaction writes one redo record, 20 times per second, with no faults. Commit latency is then the time until the fourth ack.',
    config: {
      source: 'records',
      ...SIX_NODE_VOLUME,
      replicas: 0,
      connections: 1,
      workload: { ...LIGHT_WORKLOAD, perSecond: 20, readPermille: 0, skewPermille: 0 },
    },
    lengthUs: seconds(60),
  }),
  SIX_COPIES_PRESET,
  {
    ...SIX_COPIES_PRESET,
    id: 'writes-and-reads',
    title: 'Writes and reads',
    says: 'Every write goes to six storage nodes. When the read replica needs a page that it has not cached, one of them reconstructs the page from its redo log.',
    config: {
      ...SIX_COPIES_PRESET.config,
      // Over half of the leaf pages start outside the buffer caches.
      cachePages: 16,
      workload: { ...SIX_COPIES_PRESET.config.workload, readPermille: 350, skewPermille: 600 },
    },
  },
  HOME_PRESET,
  TERABYTE_PRESET,
  ...DEMONSTRATIONS.map((demonstration) => demonstration.scenario),
];

export const findPreset = (id: string): Scenario | undefined =>
  PRESETS.find((preset) => preset.id === id);

/** The run to open when no other is specified. */
export const DEFAULT_RUN: Run = { scenario: PRESETS[0], seed: 41, interventions: [] };
