import type { Scenario } from '../run.ts';

const TOPICS: Readonly<Record<string, readonly string[]>> = {
  'Writes and quorums': [
    'slow-node',
    'lost-packet',
    'two-groups',
    'many-pages',
    'allocation-limit',
  ],
  'The durable LSN': ['complete-not-durable', 'figure-3', 'figure-3-counted'],
  'Read replicas': ['replica-lag', 'unread-own-write', 'long-query', 'fallen-behind'],
  'Recovery and failover': ['crash-recovery', 'failover', 'failover-alone', 'zombie'],
  'Availability Zones': ['zone-lost', 'zone-and-one', 'zone-given-up', 'patched-zone'],
  'Segment repair': [
    'suspect-returns',
    'suspect-replaced',
    'second-failure',
    'hot-disk',
    'damaged-page',
  ],
  'The volume': ['growth', 'restore', 'full-and-tail', 'full-copies-lost'],
};

interface ScenarioGroup {
  readonly topic: string;
  readonly scenarios: readonly Scenario[];
}

/** Groups scenarios by topic. The last group has those that only choose settings, without a script. */
export function groupByTopic(all: readonly Scenario[]): readonly ScenarioGroup[] {
  const scripted = Object.values(TOPICS).flat();
  return [
    ...Object.entries(TOPICS).map(([topic, ids]) => ({
      topic,
      scenarios: ids.flatMap((id) => all.filter((each) => each.id === id)),
    })),
    { topic: 'Settings presets', scenarios: all.filter(({ id }) => !scripted.includes(id)) },
  ];
}
