import { memo, useMemo } from 'react';
import { findSegment } from '../../../app/selectors/segments.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ClusterTarget } from '../../../graphics/scene/cluster/display.ts';
import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { isDeepEqual } from '../../../graphics/scene/drawing/same-items.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { APPLICATION_ID } from '../../../sim/database/statements/connections.ts';
import { useAppState, useClusterValue, usePage } from '../../kit/hooks/page.ts';
import { type MenuAction, powerMenuAction } from '../actions/power-action.ts';
import { useRunMenuAction } from '../hooks/use-run-action.ts';
import { highlightKeysOf } from './accessible-names.ts';
import type { EntityTarget } from './grid-targets.ts';
import styles from './overlay-grid.module.css';

const positionStyle = ({ x, y, w, h }: Rect) => ({
  insetInlineStart: x,
  insetBlockStart: y,
  inlineSize: w,
  blockSize: h,
});

/**
 * Returns the action that kills or restarts a node or instance, or null if there is no target. The
 * object's identity changes only when its contents do.
 */
function usePowerAction(idOf: ((view: ClusterView) => string) | null) {
  const json = useClusterValue((view) => idOf && JSON.stringify(powerMenuAction(view, idOf(view))));
  return useMemo(() => JSON.parse(json ?? 'null') as MenuAction | null, [json]);
}

interface EntityCellProps {
  readonly target: EntityTarget;
  readonly name: string;
  readonly isTabStop: boolean;
  /**
   * True for the client's button in a scenario with an application, where it represents that
   * application.
   */
  readonly isApplication: boolean;
  /** True for a protection group that cannot accept writes. */
  readonly isBlocked: boolean;
}

/**
 * The buttons for one entity. Memoized by value, so that it does not re-render with every run
 * summary, or when another button moves.
 */
export const EntityCell = memo(function Cell(props: EntityCellProps) {
  const { target, name, isTabStop, isApplication, isBlocked } = props;
  const { store } = usePage();
  const perform = useRunMenuAction();
  const subject: EntityRef = isApplication ? { kind: 'client', id: APPLICATION_ID } : target.entity;
  const highlightKeys = highlightKeysOf({ ...target, entity: subject });
  const selected = useAppState(
    ({ selection }) =>
      selection !== null && highlightKeys.includes(`${selection.kind}:${selection.id}`),
  );
  const killMode = useAppState((state) => state.killMode);
  const { select, openMenu, setHover } = store.getState();
  const isGroup = subject.kind === 'group';
  const isFollowed = useAppState(({ focusGroup }) => isGroup && String(focusGroup) === target.id);
  const isPinned = useAppState(({ focusPinned }) => isFollowed && focusPinned);
  const killable = !isGroup && subject.kind !== 'client' && subject.kind !== 'service';
  // Killing a segment kills the storage node that hosts it.
  const killAction = usePowerAction(
    killMode && killable ? (view) => findSegment(view, subject.id)?.host ?? subject.id : null,
  );
  const groupProps = {
    'aria-pressed': isPinned,
    'aria-current': isFollowed,
    'data-blocked': isBlocked,
    'data-count': target.isCount,
    children: !target.isCount && `PG ${target.id}`,
  };

  const onClick = (): void => {
    if (killAction) perform(killAction);
    // Clicking a pinned group unpins it, so that the picture follows the group being written again.
    else if (isGroup) store.getState().setFocusGroup(isPinned ? null : Number(target.id));
    else select(subject);
  };
  return (
    <div role="gridcell" className={styles['cell']} aria-selected={selected}>
      <button
        type="button"
        data-target={target.id}
        data-kind={subject.kind}
        tabIndex={isTabStop ? 0 : -1}
        className={styles['target']}
        style={positionStyle(target)}
        aria-label={name}
        onClick={onClick}
        onContextMenu={(event) => {
          event.preventDefault();
          openMenu(subject);
        }}
        onDoubleClick={() => {
          if (!killMode && !isGroup) store.getState().zoomable?.zoomTo?.(subject);
        }}
        onPointerEnter={() => setHover(subject)}
        onPointerLeave={() => setHover(null)}
        {...(isGroup && groupProps)}
      />
      {target.powerButton ? <PowerButton id={target.id} box={target.powerButton} /> : null}
      {target.openButton ? <OpenButton id={target.id} box={target.openButton} /> : null}
    </div>
  );
}, isDeepEqual);

interface IconButtonProps {
  readonly id: string;
  readonly box: Rect;
}

function PowerButton({ id, box }: IconButtonProps) {
  const perform = useRunMenuAction();
  const action = usePowerAction(() => id);
  if (!action) return null;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={styles['power']}
      style={positionStyle(box)}
      aria-label={action.label}
      title={action.disabledReason ?? action.label}
      aria-disabled={action.disabledReason !== undefined}
      onClick={() => perform(action)}
    />
  );
}

/** The zoom keys do the same for the focused machine, so this button needs no tab stop. */
function OpenButton({ id, box }: IconButtonProps) {
  const { store } = usePage();
  const isOpen = useAppState(({ opened }) => opened?.id === id);
  const label = `${isOpen ? 'Close' : 'Look inside'} ${id}`;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={styles['open']}
      style={positionStyle(box)}
      aria-label={label}
      aria-expanded={isOpen}
      title={`${label} (${isOpen ? '−' : '+'})`}
      onClick={() => store.getState().setOpened(isOpen ? null : { id })}
    />
  );
}

interface PictureCellProps {
  readonly target: ClusterTarget;
  readonly isTabStop: boolean;
}

/** The button for a row of folded storage nodes, or for a page or a row inside an opened machine. */
export function PictureCell({ target, isTabStop }: PictureCellProps) {
  const { store } = usePage();
  const { id, name, entity, opens, leadsTo, lsn } = target;
  const onClick = (): void => {
    const { setTab, setOpened, select } = store.getState();
    if (leadsTo) setTab(leadsTo);
    else if (opens !== undefined) setOpened(opens);
    else if (lsn !== undefined) select({ kind: 'record', id: String(lsn) });
    else if (entity) select(entity);
  };
  return (
    <div role="gridcell" className={styles['cell']}>
      <button
        type="button"
        data-target={id}
        tabIndex={isTabStop ? 0 : -1}
        className={styles['target']}
        style={positionStyle(target)}
        aria-label={name}
        onClick={onClick}
      />
    </div>
  );
}
