import { findSegment, findSegments } from '../../../../app/selectors/segments.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ClusterView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import { findGroupOfPage, findGroupOfRecord } from '../facts/data-details.ts';

/**
 * Returns the segments that belong to the selection, or that store it. If the selection is not tied
 * to known segments, as with an instance, returns those of the whole volume.
 */
export function segmentsOfSelection(
  view: ClusterView,
  { kind, id }: EntityRef,
): readonly SegmentView[] {
  const all = view.groups.flatMap(({ segments }) => segments);
  switch (kind) {
    case 'node':
      return findSegments(view, view.hosts.find((host) => host.id === id)?.segments ?? []);
    case 'segment': {
      const segment = findSegment(view, id);
      return segment ? [segment] : [];
    }
    case 'group':
      return view.groups[Number(id)]?.segments ?? [];
    case 'zone':
      return all.filter(({ az }) => az === id);
    case 'page':
      return findGroupOfPage(view, Number(id))?.segments ?? [];
    case 'record':
      return findGroupOfRecord(view, Number(id))?.segments ?? all;
    default:
      return all;
  }
}
