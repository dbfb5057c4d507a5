import type { Opened } from '../../../analysis/cluster/options.ts';
import { openedGroupId } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { isAbout } from '../../../text/subject.ts';
import type { ScreenContent } from '../sandbox-screen.ts';

/**
 * Returns what is drawn opened at a step among tiles. The user's choice shows only one group's nodes,
 * so it is set aside while the step is about others. A replay is about the whole volume.
 */
export function openedAtStep(screen: ScreenContent, chosen: Opened): Opened | null {
  if (screen.replayEntry !== undefined) return null;
  const { view, group, write } = screen.moment;
  const [own = null, chosenGroup] = [screen.options.opened, openedGroupId(chosen)];
  const needsOtherNode = view.hosts.some(
    ({ id }) =>
      (id === chosen.id || isAbout(screen.caption.subject, id)) &&
      group.segments.every(({ host }) => host !== id),
  );
  if (needsOtherNode) return own;
  if (chosenGroup === null) return chosen;
  // The step's group can also be one that holds up a write to another.
  const isElsewhere = !!write?.groups[0] && write.groups.every(({ id }) => id !== group.id);
  return own ?? (chosenGroup === group.id && !isElsewhere ? chosen : null);
}
