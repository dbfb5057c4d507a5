import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { splitPart } from '../../../text/subject.ts';
import type { Context } from '../context.ts';
import type { ClusterOptions } from '../options.ts';

const groupsInSubject = ({ subject }: ClusterOptions): readonly GroupId[] =>
  (subject?.parts ?? []).map(splitPart).flatMap(([kind, id]) => (kind === 'new-group' ? +id : []));

export const isAboutGrowth = (options: ClusterOptions): boolean =>
  groupsInSubject(options).length > 0;

/** Returns the new groups that the caption is about, or else the one that was added last, if any. */
export function newGroupsOf({ view, inspect, options }: Context): readonly GroupId[] {
  const count = view.groups.length;
  if (isAboutGrowth(options)) return groupsInSubject(options).filter((id) => id < count);
  return count > inspect(({ network }) => network.cluster.config.groups) ? [count - 1] : [];
}

/** Returns the latest of the new groups that the caption is about. */
export const landedGroupOf = (context: Context): GroupId | null =>
  isAboutGrowth(context.options) ? (newGroupsOf(context).at(-1) ?? null) : null;
