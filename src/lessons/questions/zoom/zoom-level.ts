import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { segmentContentsView } from '../../../sim/aurora/view/view-segment-contents.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import type { QuestionScreenName } from '../names.ts';
import type { QuestionMoment } from '../question.ts';

/** What the picture shows, from the whole volume down to one page and its rows. */
export type ZoomLevel =
  | { readonly kind: 'volume' }
  | { readonly kind: 'group'; readonly group: GroupId }
  | { readonly kind: 'segment'; readonly segment: SegmentId }
  | { readonly kind: 'page'; readonly segment: SegmentId; readonly page: PageNo };

const VOLUME_LEVEL_QUESTIONS: readonly QuestionScreenName[] = ['growth', 'row'];

const allSegments = ({ view }: QuestionMoment): readonly SegmentView[] =>
  view.groups.flatMap((group) => group.segments);

export const groupByIdOrCurrent = ({ view, group }: QuestionMoment, id: GroupId): GroupView =>
  view.groups.find((each) => each.id === id) ?? group;

/**
 * Returns the group's segment on `host`. Falls back to the first segment that can serve pages, then
 * to the first segment.
 */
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

/** Returns the zoom level that corresponds to a question's own picture. */
export function initialZoomLevel(name: QuestionScreenName, moment: QuestionMoment): ZoomLevel {
  if (VOLUME_LEVEL_QUESTIONS.includes(name)) return { kind: 'volume' };
  const { group } = moment;
  const segment = name === 'page' ? pickSegment(moment, group, null) : undefined;
  return segment ? { kind: 'segment', segment: segment.id } : { kind: 'group', group: group.id };
}

/**
 * Returns the page with the most redo records newer than its stored version, or null if the segment
 * stores no pages.
 */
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

/** Returns the number at the end of a key such as `group:3`, or null if there is none. */
const trailingNumber = (name: string | null): number | null => {
  const digits = /\d+$/.exec(name ?? '')?.[0];
  return digits === undefined ? null : Number(digits);
};

/**
 * Returns the next level in, focused on `entityKey` if given and on a default entity otherwise.
 * Returns null if there is nothing to zoom into.
 */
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
      return segment ? { kind: 'segment', segment: segment.id } : null;
    }
    case 'segment': {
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

/** Returns the next level out, or null at the volume level. */
export function zoomLevelAbove(level: ZoomLevel, moment: QuestionMoment): ZoomLevel | null {
  switch (level.kind) {
    case 'page':
      return { kind: 'segment', segment: level.segment };
    case 'segment': {
      const segment = allSegments(moment).find(({ id }) => id === level.segment);
      return { kind: 'group', group: segment?.group ?? moment.group.id };
    }
    case 'group':
      return { kind: 'volume' };
    case 'volume':
      return null;
  }
}

/** Formats a level for a link, such as `page:0/a:7`. */
export function formatZoomLevel(level: ZoomLevel): string {
  if (level.kind === 'volume') return 'volume';
  if (level.kind === 'group') return `group:${level.group}`;
  return level.kind === 'page' ? `page:${level.segment}:${level.page}` : `segment:${level.segment}`;
}

/** The inverse of `formatZoomLevel`. Returns null if the cluster has no such level. */
export function parseZoomLevel(text: string, moment: QuestionMoment): ZoomLevel | null {
  const page = trailingNumber(text) ?? 0;
  const levels: readonly ZoomLevel[] = [
    { kind: 'volume' },
    ...moment.view.groups.map(({ id }) => ({ kind: 'group', group: id }) as const),
    ...allSegments(moment).flatMap(({ id: segment }): ZoomLevel[] => [
      { kind: 'segment', segment },
      { kind: 'page', segment, page },
    ]),
  ];
  return levels.find((level) => formatZoomLevel(level) === text) ?? null;
}
