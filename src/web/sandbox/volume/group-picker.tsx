/** Lets the user pick a protection group from a list, in an embed or a window too low for the map. */
import { range } from 'd3-array';
import { type KeyboardEvent, memo } from 'react';
import { openedGroupId, openGroup } from '../../../analysis/cluster/tiles/has-tiles.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import { useSandbox, useSandboxState } from '../../kit/hooks/sandbox.ts';
import styles from './volume.module.css';

/** The volume can grow, and shrinks again when the user goes back in time. */
function readGroups({ state, choices }: SandboxController) {
  const { moment, model } = state.getState().screen ?? {};
  // A step can draw a group open that the user has not chosen.
  const drawnOpen = model?.map?.isOpen ? model.map.pickedGroup : null;
  const [count, group] = [moment?.view.groups.length ?? 0, drawnOpen ?? choices.picked.value];
  return {
    count,
    picked: group !== null && group < count ? group : null,
    current: model?.map?.defaultGroup ?? moment?.group.id ?? 0,
    isOpen: drawnOpen !== null || openedGroupId(choices.opened.value) !== null,
  };
}

/** An embed has no shortcuts, and the app's leave a form control's keys alone. */
export function closeGroupOnEscape(sandbox: SandboxController, event: KeyboardEvent): void {
  if (event.key !== 'Escape' || !readGroups(sandbox).isOpen) return;
  event.stopPropagation();
  sandbox.choices.open(null);
}

const Options = memo(function GroupOptions({ count }: { readonly count: number }) {
  return range(count).map((id) => (
    <option key={id} value={id}>
      {id}
    </option>
  ));
});

export function GroupPicker() {
  const sandbox = useSandbox();
  const { pick, open } = sandbox.choices;
  const { count, picked, current, isOpen } = useSandboxState(() => readGroups(sandbox));
  const action = isOpen ? 'Close' : 'Open';
  return (
    <div className={styles['group']} onKeyDown={(event) => closeGroupOnEscape(sandbox, event)}>
      <label>
        <span className={styles['name']}>
          <span>Protection </span>group
        </span>
        <select
          aria-label="Protection group"
          value={picked ?? 'None'}
          onChange={({ target }) =>
            pick(target.selectedIndex > 0 ? target.selectedIndex - 1 : null)
          }
        >
          <option value="None">None</option>
          <Options count={count} />
        </select>
      </label>
      <button
        type="button"
        aria-label={`${action} ${picked === null ? 'the current group' : `group ${picked}`}`}
        onClick={() => open(isOpen ? null : openGroup(picked ?? current))}
      >
        {action}
      </button>
    </div>
  );
}

export const MaplessGroupPicker = () =>
  useSandboxState(({ lacksMap, isInTour }) => lacksMap && !isInTour) ? <GroupPicker /> : null;
