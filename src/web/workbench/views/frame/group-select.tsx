import type { GroupView } from '../../../../sim/aurora/view/view.ts';
import { useAppState, useClusterValue, usePage } from '../../../kit/hooks/page.ts';
import { SettingRow } from './panel.tsx';

/** The maximum number of groups listed. Others can be reached through search or the volume map. */
const MAX_LISTED_GROUPS = 128;

function describeDamage({ writesOk, healthy, copies }: GroupView): string {
  if (!writesOk) return ' (writes blocked)';
  return healthy < copies ? ` (${healthy} of ${copies} up)` : '';
}

/** Selects the protection group that a view shows. Hidden if the volume has only one group. */
export function ProtectionGroupSelect() {
  const { store } = usePage();
  // A string compares by value, so the list re-renders only when a group's status changes.
  const notes = useClusterValue(({ groups }) => groups.map(describeDamage).join('|')) ?? '';
  const groups = notes.split('|').map((note, id) => ({ id, note }));
  const focus = useAppState((state) => (state.focusPinned ? state.focusGroup : 'newest'));
  if (groups.length < 2) return null;
  const choose = (value: string): void =>
    store
      .getState()
      .setFocusGroup(value === 'newest' ? null : value === 'all' ? 'all' : Number(value));
  const listed = groups.filter(({ id }) => id < MAX_LISTED_GROUPS || id === focus);
  return (
    <SettingRow name="Protection group">
      <select value={focus} onChange={({ target }) => choose(target.value)}>
        <option value="newest">Automatic</option>
        <option value="all">All</option>
        {listed.map(({ id, note }) => (
          <option key={id} value={id}>
            {`Group ${id}${note}`}
          </option>
        ))}
      </select>
    </SettingRow>
  );
}
