/** Chooses what the Cluster view outlines. */
import type { ClusterModel } from '../../analysis/cluster-model/model.ts';
import type { Emphasis } from '../../graphics/scene/cluster/display.ts';
import type { EntityRef } from '../../graphics/scene/drawing/picture.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { findSegment } from '../selectors/segments.ts';

/** The entities to outline, and the machine or zone that must restart before writes can resume. */
export interface Emphasized {
  readonly selection: EntityRef | null;
  readonly hover: EntityRef | null;
  readonly awaited: string | null;
}

const segmentIdsOf = (group: GroupView | undefined): readonly string[] =>
  group?.segments.map(({ id }) => id) ?? [];

/** A page is outlined in every segment of its protection group, and every instance that caches it. */
function boxIdsOf(view: ClusterView, model: ClusterModel, { kind, id }: EntityRef) {
  const number = Number(id);
  switch (kind) {
    case 'group': {
      const isCounted = (model.count?.group ?? 0) === number;
      return [...segmentIdsOf(view.groups[number]), ...(isCounted ? ['group'] : [])];
    }
    case 'page':
      return [
        ...segmentIdsOf(
          view.groups.find(({ firstPage, lastPage }) => firstPage <= number && number <= lastPage),
        ),
        ...view.instances.flatMap((each) =>
          each.cache.some(({ page }) => page === number) ? each.id : [],
        ),
      ];
    case 'client':
      return ['client'];
    case 'record':
    case 'transaction':
      return [];
    default:
      return [id];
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
export function chooseEmphases(
  view: ClusterView,
  model: ClusterModel,
  { selection, hover, awaited }: Emphasized,
  notes: readonly AuroraNote[],
): readonly Emphasis[] {
  const of = (kind: Emphasis['kind'], ids: readonly string[]): readonly Emphasis[] =>
    [...new Set(ids)].map((id) => ({ id, kind }));
  const changed = notes
    .flatMap((note) => changedIdOf(note) ?? [])
    .map((id) => findSegment(view, id)?.host ?? id);
  return [
    ...of('changed', changed),
    ...of('hover', hover ? boxIdsOf(view, model, hover) : []),
    ...of('selected', selection ? boxIdsOf(view, model, selection) : []),
    ...of('awaited', awaited ? [awaited] : []),
  ];
}
