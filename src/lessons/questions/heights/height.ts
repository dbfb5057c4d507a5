import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { segmentContentsView } from '../../../sim/aurora/view/view-copy.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { findHostView, isNodeReachable } from '../../../status/components/machines.ts';
import type { StopName } from '../names.ts';
import type { Moment } from '../question.ts';

/** What fills the stage, from the whole volume down to one page with its rows. */
export type Height =
  | { readonly is: 'volume' }
  | { readonly is: 'group'; readonly group: GroupId }
  | { readonly is: 'copy'; readonly segment: SegmentId }
  | { readonly is: 'page'; readonly segment: SegmentId; readonly page: PageNo };

const ABOVE: readonly StopName[] = ['growth', 'row'];

const segmentsIn = ({ view }: Moment): readonly SegmentView[] =>
  view.groups.flatMap((group) => group.segments);

export const groupOf = ({ view, group }: Moment, id: GroupId): GroupView =>
  view.groups.find((each) => each.id === id) ?? group;

/** The copy on a machine, or the first that answers. */
function pickSegment(
  moment: Moment,
  group: GroupView,
  host: string | null,
): SegmentView | undefined {
  const { segments } = group;
  const canServePages = ({ host: id, kind }: SegmentView): boolean => {
    const node = findHostView(moment.view, id);
    return kind === 'full' && node !== undefined && isNodeReachable(node);
  };
  return segments.find((each) => each.host === host) ?? segments.find(canServePages) ?? segments[0];
}

/** How high a question itself looks. */
export function heightOf(name: StopName, moment: Moment): Height {
  if (ABOVE.includes(name)) return { is: 'volume' };
  const { group } = moment;
  const segment = name === 'page' ? pickSegment(moment, group, null) : undefined;
  return segment ? { is: 'copy', segment: segment.id } : { is: 'group', group: group.id };
}

/** The page with most changes since it was stored; null in a copy that keeps the log alone. */
const liveliestPage = (moment: Moment, segment: SegmentId): PageNo | null =>
  moment.see((world) => {
    const contents = segmentContentsView(world, segment);
    const changes = (no: PageNo): number => contents.page(no).laterRecords.length;
    const [first = null, ...others] = contents.pages;
    return others.reduce(
      (busiest, no) => (busiest !== null && changes(no) > changes(busiest) ? no : busiest),
      first,
    );
  });

/** The number in a name such as `group:3`. */
const numberIn = (name: string | null): number | null => {
  const digits = /\d+$/.exec(name ?? '')?.[0];
  return digits === undefined ? null : Number(digits);
};

/** Down to the thing of this name, or to what is nearest; null where there is nothing smaller. */
export function closer(height: Height, moment: Moment, name: string | null): Height | null {
  switch (height.is) {
    case 'volume': {
      const id = name?.startsWith('group:') ? numberIn(name) : null;
      return { is: 'group', group: id ?? moment.group.id };
    }
    case 'group': {
      const segment = pickSegment(moment, groupOf(moment, height.group), name);
      return segment ? { is: 'copy', segment: segment.id } : null;
    }
    case 'copy': {
      const { segment } = height;
      const page = name?.startsWith('page') ? numberIn(name) : liveliestPage(moment, segment);
      return page === null ? null : { is: 'page', segment, page };
    }
    case 'page':
      return null;
  }
}

/** Up again; null from the whole volume. */
export function farther(height: Height, moment: Moment): Height | null {
  switch (height.is) {
    case 'page':
      return { is: 'copy', segment: height.segment };
    case 'copy': {
      const segment = segmentsIn(moment).find(({ id }) => id === height.segment);
      return { is: 'group', group: segment?.group ?? moment.group.id };
    }
    case 'group':
      return { is: 'volume' };
    case 'volume':
      return null;
  }
}
