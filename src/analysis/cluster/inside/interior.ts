/** Derives what an opened storage node or instance shows. It runs after every event, so it reads little. */

import type { Interior } from '../interior-model.ts';
import type { LogModel } from '../model.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';
import { followedRow } from '../row.ts';
import { deriveInstanceInterior } from './instance.ts';
import { deriveNodeInterior } from './node.ts';

/** What a machine did before this many events no longer counts as recent. */
const MAX_RECENT_EVENTS = 500;

function recentEvents(source: ClusterSource) {
  const events = [];
  for (const event of source.eventsNewestFirst())
    if (events.push(event) === MAX_RECENT_EVENTS) break;
  return events;
}

/** Returns null if no machine is opened, or if the cluster has no such machine. */
export function deriveInterior(
  source: ClusterSource,
  options: ClusterOptions,
  log: Pick<LogModel, 'columns' | 'lsnsPerColumn'>,
): Interior | null {
  const { opened, follows } = options;
  if (!opened) return null;
  const { hosts, instances } = source.view;
  const read = follows === 'read' ? source.page : null;
  // Under load, the row would change in every frame.
  const row = log.lsnsPerColumn > 1 ? null : followedRow(source, options);
  const host = hosts.find(({ id }) => id === opened.id);
  if (host)
    return deriveNodeInterior(source, host, opened, { read, row }, log, recentEvents(source));
  const instance = instances.find(({ id }) => id === opened.id);
  return instance
    ? deriveInstanceInterior(source, instance, opened, { read, row }, recentEvents(source))
    : null;
}
