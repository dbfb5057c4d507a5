import { useAppState, useClusterValue, usePage } from '../../../kit/hooks/page.ts';
import { SettingRow } from './panel.tsx';

/** The maximum number of groups listed. Others can be reached through search or the fleet view. */
const MAX_LISTED_GROUPS = 128;

/** Selects the protection group that a view shows. Hidden if the volume has only one group. */
export function ProtectionGroupSelect() {
  const { store } = usePage();
  // A string compares by value, so the list re-renders only when a group's status changes.
  const statuses =
    useClusterValue(({ groups }) => groups.map(({ writesOk }) => Number(writesOk)).join('')) ?? '';
  const groups = Array.from(statuses, (status, id) => ({ id, writesOk: status === '1' }));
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
        {listed.map(({ id, writesOk }) => (
          <option key={id} value={id}>
            {writesOk ? `PG ${id}` : `PG ${id} (writes blocked)`}
          </option>
        ))}
      </select>
    </SettingRow>
  );
}
