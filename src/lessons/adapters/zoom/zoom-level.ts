import type { Opened } from '../../../analysis/cluster/options.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';

/** What replaces a question's own picture: the whole volume, or one protection group's cluster. */
export type ZoomLevel =
  { readonly kind: 'volume' } | { readonly kind: 'group'; readonly group: GroupId };

/** Formats a level for a link, such as `group:2`. */
export const formatZoomLevel = (level: ZoomLevel): string =>
  level.kind === 'volume' ? 'volume' : `group:${level.group}`;

/**
 * The inverse of `formatZoomLevel`. Older links also name a segment (`segment:0/a`) or one of its
 * pages (`page:0/a:7`), which its storage node now shows. Returns null if the cluster has no such level.
 */
export function parseZoomLevel(
  text: string,
  { groups }: ClusterView,
): { readonly level: ZoomLevel; readonly opened?: Opened } | null {
  if (text === 'volume') return { level: { kind: 'volume' } };
  const page = Number(/\d+$/.exec(text)?.[0]);
  for (const { id: group, segments } of groups) {
    const level = { kind: 'group', group } as const;
    if (text === formatZoomLevel(level)) return { level };
    for (const { id, host } of segments) {
      if (text === `segment:${id}`) return { level, opened: { id: host } };
      if (text === `page:${id}:${page}`) return { level, opened: { id: host, page } };
    }
  }
  return null;
}
