/** Says where the followed row has which value, for screen readers. */

import { groups } from 'd3-array';
import type { ClusterModel, InstanceModel, NodeModel } from '../../../../analysis/cluster/model.ts';
import { formatCount, formatList } from '../../../../text/format.ts';
import { nameInRole } from '../../../../text/instance-name.ts';
import { quoteRowValue } from '../../../../text/word.ts';
import { activityLines, EVICTED } from './memory.ts';
import { MAX_WORDS } from './word.ts';

function describeMemory({ role, id, memory }: InstanceModel): string {
  if (!memory) return '';
  const { cached, activity, isEvicted } = memory;
  const page = cached ? `has ${quoteRowValue(cached.value)}` : 'does not have the page';
  const details = activityLines(activity).map(({ wordings }) => wordings[0]);
  const cause = isEvicted ? [EVICTED[0]?.join(' ')] : [];
  return [`${nameInRole(role, id)} ${page} in memory`, ...cause, ...details].join('; ');
}

/** Returns one sentence for each distinct fact, which ends with the nodes that it holds for. */
function listByFact(nodes: readonly NodeModel[], factOf: (node: NodeModel) => string | undefined) {
  return groups(nodes, factOf).flatMap(([fact, alike]) =>
    fact ? `${fact} ${formatList(alike.map(({ id }) => id))}` : [],
  );
}

const IN_LOG = 'is in the log of';
const RECORD_PLACES: Readonly<Record<string, string>> = {
  earlier: IN_LOG,
  pending: IN_LOG,
  durable: IN_LOG,
  'beyond gap': 'is beyond a gap on',
  queued: 'is in the memory of',
  missing: 'is missing on',
  collected: 'was coalesced and cleaned up by',
  annulled: 'is annulled on',
  truncated: 'is annulled on',
};

export function describeValues({ row, zones, log, flights }: ClusterModel): readonly string[] {
  if (!row) return [];
  const nodes = zones.flatMap((zone) => zone.nodes);
  const column = log.columns.findIndex(({ lsn }) => lsn === log.valueRecord?.lsn);
  const value = log.valueRecord?.value ?? null;
  const record =
    value === null
      ? 'The redo record that deletes it'
      : `The redo record with ${quoteRowValue(value)}`;
  const carried = flights.flatMap(({ id, lost }) => (lost === null ? (row.carried[id] ?? []) : []));
  return [
    `The picture follows ${row.name}, on page ${row.page}`,
    ...zones.flatMap(({ instances }) => instances.map(describeMemory)),
    ...[...new Set(carried)].map(
      (each) =>
        `${quoteRowValue(each)} is on its way in ${formatCount(carried.filter((other) => other === each).length, 'message')}`,
    ),
    ...listByFact(nodes, ({ marks }) => {
      const place = RECORD_PLACES[marks?.[column] ?? ''];
      return place && `${record} ${place}`;
    }),
    ...listByFact(nodes, ({ marks }) => {
      const values = log.columns.flatMap(({ value }, k) =>
        value !== undefined && RECORD_PLACES[marks?.[k] ?? ''] === IN_LOG
          ? quoteRowValue(value)
          : [],
      );
      return values.length > 1
        ? `Its last values are ${formatList(values.slice(-MAX_WORDS))} on`
        : undefined;
    }),
    ...listByFact(nodes, ({ diskValue }) =>
      diskValue ? `The page on disk has ${quoteRowValue(diskValue.value)} on` : undefined,
    ),
    ...listByFact(nodes, ({ builtValue }) =>
      builtValue ? `The page built in memory has ${quoteRowValue(builtValue.value)} on` : undefined,
    ),
  ];
}
