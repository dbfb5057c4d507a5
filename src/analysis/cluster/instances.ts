import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { getInstance } from '../../sim/aurora/view/view-actors.ts';
import type { RecoveryPhase } from '../../sim/aurora/volume/control-views.ts';
import {
  INITIAL_WRITER_ID,
  isReplicaId,
  type SegmentId,
} from '../../sim/aurora/volume/topology.ts';
import { asClientsSeeIt, keepsOldWriter } from '../../status/cluster/classify.ts';
import { countIssuedLsns } from '../../status/components/issued-lsns.ts';
import {
  findPreferredInstance,
  isDownOrDestroyed,
  isUp,
  nodeStatus,
} from '../../status/components/nodes.ts';
import { formatCount } from '../../text/format.ts';
import type { Context } from './context.ts';
import { deriveMachine, healthOf, isCut, statusNote } from './machine.ts';
import type { InstanceModel, Note, Wordings } from './model.ts';
import { isReadInView } from './rebuild.ts';
import { lagNote } from './replicas/read-load.ts';

const RECOVERY_PHASE_LABELS: Readonly<Record<RecoveryPhase, string>> = {
  claiming: 'raising the epoch',
  polling: 'finding the VCL',
  truncating: 'truncating the log',
  completing: 'filling gaps',
  opening: 'opening the volume',
};

/** A read view that is further behind the read point belongs to a long-running snapshot. */
const OLD_READ_VIEW_LSNS = 100;
const SHOWN_PAGE_COUNT = 3;

/** True for an instance that is being created as the writer, unless a live one will take its place. */
const isBeingCreatedAsWriter = (view: ClusterView, { id, isNew }: InstanceView): boolean =>
  isNew === true && id === view.control.failover?.target && !findPreferredInstance(view);

/** The view calls a replaced writer a replica at once, but it runs as one only after a restart. */
const ranAsWriter = ({ inspect }: Context, id: string): boolean =>
  inspect((world) => getInstance(world, id).context.role) === 'writer';

function roleOf(context: Context, instance: InstanceView): InstanceModel['role'] {
  const { view, writer, isRecovery, attempt } = context;
  const { id, role } = instance;
  if (id === writer?.id) {
    const isSuccessor = isRecovery && attempt() !== null && attempt()?.oldWriter.id !== id;
    return isSuccessor ? 'New writer' : 'Writer';
  }
  if (instance.promotion || (!isReplicaId(id) && isBeingCreatedAsWriter(view, instance)))
    return 'New writer';
  const isOld = role !== 'replica' || (isDownOrDestroyed(instance) && ranAsWriter(context, id));
  return isOld ? 'Old writer' : 'Read replica';
}

/** Captions call an instance by its ID. If that suggests another role, it stands below the title. */
function aliasOf(context: Context, id: string, role: InstanceModel['role']): Wordings | undefined {
  const was = [`was ${id}`];
  if (role === 'Read replica')
    return isReplicaId(id) ? undefined : [`was the writer, ${id}`, ...was];
  if (isReplicaId(id)) return was;
  if (id !== INITIAL_WRITER_ID) return role === 'Old writer' ? was : [`new instance ${id}`, id];
  const hasTakenOver =
    role !== 'Old writer' &&
    context.view.instances.some((other) => other.id !== id && ranAsWriter(context, other.id));
  return hasTakenOver ? was : undefined;
}

function titleOf(
  context: Context,
  { id, promotion }: InstanceView,
  role: InstanceModel['role'],
): Pick<InstanceModel, 'names' | 'alias'> {
  if (promotion) return { names: [`${id}, restarting as the writer`, `${id}, restarting`, id] };
  const { view } = context;
  const alias = aliasOf(context, id, role);
  if (role !== 'Read replica') {
    const isWriter = role === 'New writer' && !keepsOldWriter(view);
    return { names: [role, ...(isWriter ? ['Writer'] : []), id], alias };
  }
  if (alias) return { names: [role, 'Replica', id], alias };
  const isOnly = view.instances.length < 3;
  return { names: [`${role} ${id}`, `Replica ${id}`, ...(isOnly ? ['Replica'] : []), id] };
}

function replicaNote(context: Context, replica: InstanceView): Note | null {
  const { readPoint, oldestReadView } = replica;
  if (countIssuedLsns(context.view.volume.ranges, oldestReadView, readPoint) > OLD_READ_VIEW_LSNS)
    return { wordings: [`snapshot at ${oldestReadView}`, 'snapshot'], tone: 'warn' };
  return context.shows('read load') ? null : lagNote(context, replica);
}

function problemNote(instance: InstanceView, explainsRecovery: boolean): Note | null {
  const { refusedBy, epoch, recovery, stalled, undoLeft } = instance;
  const status = nodeStatus(instance);
  if (explainsRecovery && refusedBy !== null && status.name === 'fenced')
    return statusNote(status, `${status.label}: epoch ${epoch} is stale`);
  if (explainsRecovery && recovery && status.name === 'recovering') {
    const phase = RECOVERY_PHASE_LABELS[recovery.phase];
    return statusNote(
      status,
      `epoch ${recovery.epoch}: ${phase}`,
      `recovering, epoch ${recovery.epoch}`,
    );
  }
  if (status.icon) return statusNote(status);
  if (stalled !== null) return { wordings: ['stalled'], tone: 'warn', icon: 'hourglass' };
  const wordings = [`rolling back ${formatCount(undoLeft, 'transaction')}`, 'rolling back'];
  return undoLeft > 0 ? { wordings, tone: 'warn' } : null;
}

/** While a row is followed step by step, another request's page read would seem to belong to it. */
const shownRead = ({ options, request: { row } }: Context, { pendingReads }: InstanceView) =>
  pendingReads.find(({ page }) => !options.follows || !row || page === row.page);

/** Returns the instance's most severe problem or current activity. */
function instanceNote(context: Context, instance: InstanceView): Note | null {
  const { view, shows, hides, writer } = context;
  const { id, epoch, role } = instance;
  const problem = problemNote(instance, !hides('recovery details'));
  if (problem) return problem;
  if (view.control.failover?.target === id && id !== writer?.id)
    return { wordings: ['being promoted', 'promoted'], tone: 'warn' };
  if (role !== 'replica')
    return shows('epochs') ? { wordings: [`epoch ${epoch}`], tone: 'plain' } : null;
  const read = shownRead(context, instance);
  // The followed row's page says by itself that it is being read.
  if (read && read.page !== context.request.row?.page)
    return { wordings: [`needs page ${read.page}`], tone: 'page' };
  return hides('replica stream') || hides('replica lag') ? null : replicaNote(context, instance);
}

/** Chooses a few cached pages: first those that a read awaits or that the latest write changed. */
function shownPages(
  { write, lsnsPerColumn }: Context,
  instance: InstanceView,
): InstanceModel['pages'] {
  if (!isUp(instance) && !instance.promotion) return [];
  const isCalm = lsnsPerColumn === 1;
  const awaited = (isCalm ? instance.pendingReads.slice(0, 1) : []).map(
    ({ page }) => ({ page, state: 'awaited' }) as const,
  );
  const isChanged = ({ lsn, kind, durable }: InstanceView['cache'][number]): boolean =>
    isCalm && !durable && kind === 'leaf' && (write?.records.includes(lsn) ?? false);
  const changed = instance.cache.find(isChanged);
  const others = instance.cache.slice(0, SHOWN_PAGE_COUNT + 1).filter((each) => each !== changed);
  const cached = others.map(({ page }) => ({ page, state: 'cached' as const }));
  const shown = changed
    ? [...cached.slice(0, 1), { page: changed.page, state: 'changed' as const }, ...cached.slice(1)]
    : cached;
  return [...shown.slice(0, SHOWN_PAGE_COUNT - awaited.length), ...awaited];
}

/** The search for an instance's last page read covers this many events. */
const MAX_READ_EVENTS = 1_000;

function lastReadSegment({ eventsNewestFirst }: Context, id: string): SegmentId | null {
  let age = 0;
  for (const { notes } of eventsNewestFirst()) {
    for (const note of notes)
      if (note.type === 'page-requested' && note.instance === id) return note.segment;
    if (++age > MAX_READ_EVENTS) break;
  }
  return null;
}

function readsOf(context: Context, instance: InstanceView): InstanceModel['reads'] {
  const { view, page, lsnsPerColumn, shows } = context;
  const isAlwaysShown = shows('replica wires') && instance.role === 'replica';
  const pending = shownRead(context, instance);
  const isLatest = page?.instance === instance.id && instance.role === 'replica';
  const last = isLatest ? page.segment : isAlwaysShown && lastReadSegment(context, instance.id);
  const segment = pending?.segment ?? last;
  if (!segment || (lsnsPerColumn > 1 && !isAlwaysShown) || !isUp(instance)) return null;
  const host = view.hosts.find(({ segments }) => segments.includes(segment));
  return host && healthOf(host) === 'up'
    ? { from: host.id, isActive: pending !== undefined || isReadInView(context) }
    : null;
}

function storageWiresOf({ view, options, shows }: Context, instance: InstanceView) {
  const { id, role, isolated, cutFrom } = instance;
  const isWired = shows('replica wires') || options.sharesStorage?.includes(id);
  if (!isWired || role !== 'replica' || isolated || isDownOrDestroyed(instance)) return undefined;
  return view.hosts.flatMap((host) =>
    healthOf(host) === 'up' && !cutFrom.includes(host.id) && !host.cutFrom.includes(id)
      ? host.id
      : [],
  );
}

export function deriveInstance(context: Context, actual: InstanceView): InstanceModel {
  const { view, writer } = context;
  const instance = asClientsSeeIt(view, actual);
  const isStuck = instance.state === 'recovering' && keepsOldWriter(view);
  const role = isStuck ? 'New writer' : roleOf(context, instance);
  const isFed =
    role === 'Read replica' &&
    writer !== undefined &&
    isUp(writer) &&
    !isDownOrDestroyed(instance) &&
    instance.state !== 'restarting';
  return {
    ...deriveMachine(context, instance, instanceNote(context, instance)),
    role,
    ...titleOf(context, instance, role),
    promotion: instance.promotion,
    pages: shownPages(context, instance),
    stream:
      isFed && !context.hides('replica stream')
        ? isCut(writer, instance)
          ? 'broken'
          : 'idle'
        : null,
    reads: readsOf(context, instance),
    storageWires: storageWiresOf(context, instance),
    hasWireLabels: context.shows('replica wires'),
  };
}
