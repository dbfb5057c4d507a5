import { useAppState, useClusterView, usePage } from '../../hooks/page.ts';
import { SettingRow } from './panel.tsx';

/** More are found by Search, or in the Fleet. */
const MAX_LISTED_GROUPS = 64;

/** Which protection group a view tells of, where there are several. */
export function ProtectionGroupSelect() {
  const { store } = usePage();
  const groups = useClusterView()?.groups ?? [];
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
        <option value="newest">Last written</option>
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
