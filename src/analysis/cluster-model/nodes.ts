import type { HostView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { isDownOrDestroyed, nodeStatus } from '../../status/components/nodes.ts';
import { isDownOrPartitioned, segmentStatus } from '../../status/components/segments.ts';
import type { Context } from './context.ts';
import type { Column } from './log.ts';
import { deriveMachine, healthOf, isCut, statusNote } from './machine.ts';
import { deriveMarks } from './marks.ts';
import type { NodeModel, Note, QuorumCount, SegmentModel, WireState } from './model.ts';

/** The parts of the model that a node's row depends on. */
export interface RowInputs {
  readonly columns: readonly Column[];
  readonly count: QuorumCount | null;
  readonly vdl: Lsn;
}

/** A page that has left its node is at most this many events old. */
const MAX_READ_EVENTS = 200;

function deriveRebuild(context: Context, host: string): NodeModel['rebuild'] {
  const { view, lsnsPerColumn } = context;
  if (lsnsPerColumn > 1) return null;
  const lsnsOf = (records: readonly { readonly lsn: Lsn }[]) => records.map(({ lsn }) => lsn);
  const rebuild = view.rebuilds.findLast((each) => each.host === host);
  if (rebuild)
    return { page: rebuild.page, applied: lsnsOf(rebuild.done), left: lsnsOf(rebuild.left) };
  const sent = view.flights.findLast(({ kind, fromHost }) => kind === 'page' && fromHost === host);
  if (!sent || sent.page === null) return null;
  let age = 0;
  for (const { notes } of context.eventsNewestFirst()) {
    for (const note of notes)
      if (note.type === 'page-base' && note.segment === sent.from && note.page === sent.page)
        return { page: note.page, applied: note.records, left: [] };
    if (++age > MAX_READ_EVENTS) break;
  }
  return { page: sent.page, applied: [], left: [] };
}

function segmentModel({ view, group }: Context, segment: SegmentView): SegmentModel {
  const status = segmentStatus(view, segment);
  // A segment is briefly catching up after most writes, which is no problem.
  const isRoutine =
    status.icon === null || status.name === 'catching up' || isDownOrPartitioned(status);
  return {
    id: segment.id,
    group: segment.group,
    isFollowed: segment.group === group.id,
    isTail: segment.kind === 'tail',
    problem: isRoutine ? null : status,
  };
}

function segmentNote(context: Context, segment: SegmentView, isCounted: boolean): Note | null {
  const { percent, scl, damage, kind } = segment;
  if (percent !== null)
    return { wordings: [`copying, ${percent}%`, `${percent}%`], tone: 'gossip', icon: 'copy' };
  const { problem } = segmentModel(context, segment);
  if (problem)
    return statusNote(problem, ...damage.slice(0, 1).map(({ page }) => `page ${page} corrupted`));
  if (context.shows('scls'))
    return { wordings: [`SCL ${scl}`, `${scl}`], tone: isCounted ? 'ack' : 'plain' };
  if (context.group.places.some((place) => place.struck && place.segment === segment.id))
    return { wordings: ['not counted'], tone: 'warn' };
  return kind === 'tail' ? { wordings: ['log only', 'tail'], tone: 'plain' } : null;
}

function wireState(
  { writer, lsnsPerColumn }: Context,
  host: HostView,
  isCounted: boolean,
): WireState | null {
  if (!writer || healthOf(writer) === 'down' || writer.state === 'restarting') return null;
  if (isCut(writer, host)) return 'broken';
  return isCounted && lsnsPerColumn === 1 ? 'acked' : 'idle';
}

export function deriveNode(
  context: Context,
  host: HostView,
  segments: readonly SegmentView[],
  { columns, count, vdl }: RowInputs,
): NodeModel {
  const followed = segments.find(({ group }) => group === context.group.id);
  const isCounted =
    count?.unit !== 'nodes up' &&
    (count?.sets ?? []).some(({ sectors }) =>
      sectors.some((sector) => sector.isCounted && sector.host === host.id),
    );
  const status = nodeStatus(host);
  const spare: Note | null = segments.length === 0 ? { wordings: ['spare'], tone: 'plain' } : null;
  const note = status.icon
    ? statusNote(status)
    : followed
      ? segmentNote(context, followed, isCounted)
      : spare;
  const machine = deriveMachine(context, host, note);
  const isUnused = !followed && !context.options.highlight && context.lsnsPerColumn === 1;
  const isLost = host.state === 'lost';
  const hasScl = followed && context.shows('scls') && !isLost && followed.percent === null;
  return {
    ...machine,
    isDim: machine.isDim || (isUnused && machine.health === 'up'),
    marks: isLost || context.hides('logs') ? null : deriveMarks(context, segments, columns, vdl),
    scl: hasScl ? followed.scl : null,
    wire:
      followed || (segments.length > 0 && context.lsnsPerColumn > 1)
        ? wireState(context, host, isCounted)
        : null,
    segments: isLost ? [] : segments.map((segment) => segmentModel(context, segment)),
    copied: followed && followed.percent !== null ? followed.percent / 100 : null,
    rebuild: isDownOrDestroyed(host) ? null : deriveRebuild(context, host.id),
  };
}
