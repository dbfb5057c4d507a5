/** Chooses what the Cluster view outlines. */
import type { ClusterModel } from '../../analysis/cluster/model.ts';
import { groupOfPage } from '../../analysis/requests/row/latest-page.ts';
import type { Ring } from '../../graphics/scene/cluster/display.ts';
import type { EntityRef } from '../../graphics/scene/drawing/picture.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { type PartId, partsOf } from '../../text/subject.ts';
import { findSegment } from '../selectors/segments.ts';

/** The entities to outline, and the machine or zone that must restart before writes can resume. */
export interface Ringed {
  readonly selection: EntityRef | null;
  readonly hover: EntityRef | null;
  readonly awaited: string | null;
}

const segmentParts = (group: GroupView | undefined): readonly PartId[] =>
  group?.segments.map(({ id }) => `segment:${id}` as const) ?? [];

/** A page is outlined in every segment of its protection group, and every instance that caches it. */
function entityParts(
  view: ClusterView,
  model: ClusterModel,
  { kind, id }: EntityRef,
): readonly PartId[] {
  const number = Number(id);
  switch (kind) {
    case 'group': {
      const isCounted = (model.count?.group ?? 0) === number;
      return [...segmentParts(view.groups[number]), ...(isCounted ? ['count' as const] : [])];
    }
    case 'page':
      return [
        ...segmentParts(groupOfPage({ view }, number)),
        ...view.instances.flatMap((each) =>
          each.cache.some(({ page }) => page === number) ? (`machine:${each.id}` as const) : [],
        ),
      ];
    case 'client':
      return ['client'];
    case 'record':
    case 'transaction':
      return [];
    case 'node':
    case 'instance':
      return [`machine:${id}`];
    default:
      return [`${kind}:${id}`];
  }
}

/** Returns the machine or segment that a note reports a change in, if any. */
function changedIdOf(note: AuroraNote): string | null {
  switch (note.type) {
    case 'stream-received':
    case 'replica-applied':
    case 'replica-skipped':
    case 'read-view':
      return note.replica;
    case 'page-admitted':
    case 'evicted':
    case 'instance':
      return note.instance;
    case 'node':
      return note.host;
    case 'acked':
      return null;
    default:
      return 'segment' in note ? note.segment : null;
  }
}

/** `notes` are those of the event to point out. */
export function chooseRings(
  view: ClusterView,
  model: ClusterModel,
  { selection, hover, awaited }: Ringed,
  notes: readonly AuroraNote[],
): readonly Ring[] {
  const of = (kind: Ring['kind'], parts: readonly PartId[]): readonly Ring[] =>
    [...new Set(parts)].map((part) => ({ part, kind }));
  const changed = notes
    .flatMap((note) => changedIdOf(note) ?? [])
    .map((id) => findSegment(view, id)?.host ?? id);
  return [
    ...of('changed', partsOf('machine', changed)),
    ...of('hover', hover ? entityParts(view, model, hover) : []),
    ...of('selected', selection ? entityParts(view, model, selection) : []),
    ...of('awaited', awaited ? [`power:${awaited}`] : []),
  ];
}
