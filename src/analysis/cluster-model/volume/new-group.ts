import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { Context } from '../context.ts';

/** Returns the group that is being added, or was added last. It is null until the volume grows. */
export function newGroupOf({ view, inspect }: Context): GroupId | null {
  const hasGrown = view.groups.length > inspect(({ network }) => network.cluster.config.groups);
  return view.control.growing?.group ?? (hasGrown ? view.groups.length - 1 : null);
}
