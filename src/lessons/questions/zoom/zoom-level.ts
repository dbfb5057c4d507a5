import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { segmentContentsView } from '../../../sim/aurora/view/view-segment-contents.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import type { QuestionScreenName } from '../names.ts';
import type { QuestionMoment } from '../question.ts';

/** What fills the stage, from the whole volume down to one page with its rows. */
export type ZoomLevel =
  | { readonly kind: 'volume' }
  | { readonly kind: 'group'; readonly group: GroupId }
  | { readonly kind: 'copy'; readonly segment: SegmentId }
  | { readonly kind: 'page'; readonly segment: SegmentId; readonly page: PageNo };

const VOLUME_LEVEL_QUESTIONS: readonly QuestionScreenName[] = ['growth', 'row'];

const allSegments = ({ view }: QuestionMoment): readonly SegmentView[] =>
  view.groups.flatMap((group) => group.segments);

export const groupByIdOrCurrent = ({ view, group }: QuestionMoment, id: GroupId): GroupView =>
  view.groups.find((each) => each.id === id) ?? group;

/** The copy on a machine, or the first that answers. */
function pickSegment(
  moment: QuestionMoment,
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
export function initialZoomLevel(name: QuestionScreenName, moment: QuestionMoment): ZoomLevel {
  if (VOLUME_LEVEL_QUESTIONS.includes(name)) return { kind: 'volume' };
  const { group } = moment;
  const segment = name === 'page' ? pickSegment(moment, group, null) : undefined;
  return segment ? { kind: 'copy', segment: segment.id } : { kind: 'group', group: group.id };
}

/** The page with most changes since it was stored; null in a copy that keeps the log alone. */
const busiestPage = (moment: QuestionMoment, segment: SegmentId): PageNo | null =>
  moment.inspect((world) => {
    const contents = segmentContentsView(world, segment);
    const countChanges = (no: PageNo): number => contents.page(no).laterRecords.length;
    const [first = null, ...others] = contents.pages;
    return others.reduce(
      (busiest, no) =>
        busiest !== null && countChanges(no) > countChanges(busiest) ? no : busiest,
      first,
    );
  });

/** The number in a name such as `group:3`. */
const trailingNumber = (name: string | null): number | null => {
  const digits = /\d+$/.exec(name ?? '')?.[0];
  return digits === undefined ? null : Number(digits);
};

/** Down to the thing of this name, or to what is nearest; null where there is nothing smaller. */
export function zoomLevelBelow(
  level: ZoomLevel,
  moment: QuestionMoment,
  entityKey: string | null,
): ZoomLevel | null {
  switch (level.kind) {
    case 'volume': {
      const id = entityKey?.startsWith('group:') ? trailingNumber(entityKey) : null;
      return { kind: 'group', group: id ?? moment.group.id };
    }
    case 'group': {
      const segment = pickSegment(moment, groupByIdOrCurrent(moment, level.group), entityKey);
      return segment ? { kind: 'copy', segment: segment.id } : null;
    }
    case 'copy': {
      const { segment } = level;
      const page = entityKey?.startsWith('page')
        ? trailingNumber(entityKey)
        : busiestPage(moment, segment);
      return page === null ? null : { kind: 'page', segment, page };
    }
    case 'page':
      return null;
  }
}

/** Up again; null from the whole volume. */
export function zoomLevelAbove(level: ZoomLevel, moment: QuestionMoment): ZoomLevel | null {
  switch (level.kind) {
    case 'page':
      return { kind: 'copy', segment: level.segment };
    case 'copy': {
      const segment = allSegments(moment).find(({ id }) => id === level.segment);
      return { kind: 'group', group: segment?.group ?? moment.group.id };
    }
    case 'group':
      return { kind: 'volume' };
    case 'volume':
      return null;
  }
}
