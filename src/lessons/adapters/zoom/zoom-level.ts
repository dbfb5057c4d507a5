import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';

/** What replaces a question's own picture: the whole volume, or one protection group's cluster. */
export type ZoomLevel =
  { readonly kind: 'volume' } | { readonly kind: 'group'; readonly group: GroupId };

/** Formats a level for a link, such as `group:2`. */
export const formatZoomLevel = (level: ZoomLevel): string =>
  level.kind === 'volume' ? 'volume' : `group:${level.group}`;

/** The inverse of `formatZoomLevel`. Returns null if the cluster has no such level. */
export function parseZoomLevel(text: string, { groups }: ClusterView): ZoomLevel | null {
  if (text === 'volume') return { kind: 'volume' };
  const levels = groups.map(({ id }) => ({ kind: 'group', group: id }) as const);
  return levels.find((level) => formatZoomLevel(level) === text) ?? null;
}
