/** Derives where the workload's reads go, and how far each replica is behind the writer. */

import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { LOAD_GENERATOR_ID } from '../../../sim/aurora/volume/topology.ts';
import { type Lag, lagAt } from '../../../sim/database/reads/replica-lag.ts';
import { findReaders, readTargets } from '../../../status/cluster/read-outlook.ts';
import { isNodeReachable, isReplicaCutOff, isUp } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import type { Context } from '../context.ts';
import type { LagNote, Note, ReadLoad, Wordings } from '../model.ts';

/** A failed read and its retry are over within milliseconds, so they stay in view this long. */
const LINGER_US = 300_000;
const MAX_EVENTS = 1_000;
/** A percentage of fewer reads would claim a precision that it does not have. */
const MIN_READS_FOR_PERCENT = 100;

const FAILED: Note = { wordings: ['a read failed', 'read failed', 'failed'], tone: 'fail' };

const CANNOT_FETCH: Note = {
  wordings: ['cannot fetch pages', 'cannot fetch'],
  tone: 'warn',
};

function incidentOf(note: AuroraNote): readonly [instance: string, Note] | null {
  if (note.type === 'read-failed') return [note.instance, FAILED];
  if (note.type !== 'read-retried') return null;
  const wordings = [`read retried from ${note.from}`, 'read retried', 'retry'];
  return [note.to, { wordings, tone: 'page' }];
}

/** Returns the latest failure or retry of a read at each instance that has just had one. */
function recentIncidents({ view, eventsNewestFirst }: Context): ReadonlyMap<string, Note> {
  const incidents: (readonly [string, Note])[] = [];
  let age = 0;
  for (const { timeUs, envelope, notes } of eventsNewestFirst()) {
    if (++age > MAX_EVENTS || timeUs < view.timeUs - LINGER_US) break;
    if (envelope.to === LOAD_GENERATOR_ID)
      incidents.unshift(...notes.map(incidentOf).filter((each) => each !== null));
  }
  return new Map(incidents);
}

/** The counts restart when the replicas change, so they are given as counts until they are large. */
function shareWordings(
  { reads, total }: NonNullable<InstanceView['readShare']>,
  isOnlyTarget: boolean,
): Wordings {
  if (isOnlyTarget) return ['gets all reads', 'all reads'];
  // A zero would suggest that the driver passes this replica over.
  if (reads === 0) return ['gets reads', ''];
  if (total < MIN_READS_FOR_PERCENT)
    return [
      `${reads} of ${formatCount(total, 'read')}`,
      `${reads}/${total} reads`,
      `${reads}/${total}`,
    ];
  const percent = `${Math.round((100 * reads) / total)}%`;
  return [`${percent} of reads`, percent];
}

/** The wordings of a lag on the card of any replica, Aurora's or MySQL's. */
export function lagWordings({ kind, lagUs }: Lag): Wordings {
  const lag = formatSpan(lagUs);
  return kind === 'caught up'
    ? [`caught up after ${lag}`, 'caught up']
    : [`${lag} behind`, `${lag} lag`, lag];
}

/** Without redo, the last measurement is out of date, so only a replica that lacks some has a lag. */
export function lagNote(
  { view, writer, hides }: Pick<Context, 'view' | 'writer' | 'hides'>,
  replica: InstanceView,
): LagNote | null {
  const { lagUs, isBehind, slow } = replica;
  if (!isUp(replica) || hides('replica stream') || hides('replica lag')) return null;
  const isFed = writer && isNodeReachable(writer) && !isReplicaCutOff(view, replica);
  const lag = lagAt(
    {
      lastLagUs: isFed && lagUs > 0 ? lagUs : null,
      behindSinceUs: isBehind ? view.timeUs - lagUs : null,
    },
    view.timeUs,
  );
  return lag && { lag, wordings: lagWordings(lag), tone: slow || isBehind ? 'warn' : 'plain' };
}

function readsAt(
  instance: InstanceView,
  isOnlyTarget: boolean,
  canFetch: boolean,
  incident: Note | undefined,
): Omit<ReadLoad, 'lag'> {
  const { readShare } = instance;
  if (incident === FAILED) return { wire: 'failed', share: incident };
  if (!readShare) return { wire: null, share: null };
  // The driver keeps sending reads to a dead replica until one of them fails.
  if (!isNodeReachable(instance)) return { wire: 'broken', share: null };
  if (!canFetch) return { wire: 'open', share: CANNOT_FETCH };
  const wordings = shareWordings(readShare, isOnlyTarget);
  return { wire: 'open', share: incident ?? { wordings, tone: 'page' } };
}

/** Returns a function that derives an instance's load, or null if the picture shows none. */
export function createLoadDeriver(context: Context): ((instance: InstanceView) => ReadLoad) | null {
  if (!context.shows('read load')) return null;
  const incidents = recentIncidents(context);
  const { view, group } = context;
  const network = context.inspect((world) => world.network);
  // A read that goes to a dead replica is retried at a live one.
  const isOnlyTarget =
    view.instances.filter(({ readShare }) => readShare).length === 1 ||
    readTargets(view, network).length === 1;
  // The cards show a page of this group, and checking every group would slow each frame.
  const readers = findReaders({ ...view, groups: [group] }, network);
  return (instance) => ({
    ...readsAt(instance, isOnlyTarget, readers.includes(instance.id), incidents.get(instance.id)),
    lag: lagNote(context, instance),
  });
}
