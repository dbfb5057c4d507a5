import { type FocusEvent, type KeyboardEvent, memo, useMemo, useRef, useState } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { CameraTransform } from '../../../graphics/render/camera.ts';
import { focusedGroup } from '../../../graphics/scene/cluster-parts/quorum-sets.ts';
import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';
import type { ClusterLayout, GridHitTarget } from '../../../graphics/scene/layout/layout.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { APPLICATION_ID } from '../../../sim/database/statements/connections.ts';
import { useAppState, useClusterValue, usePage } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { previewableAct } from '../action-preview/previewable-act.ts';
import { type PreviewPlacement, useActionPreview } from '../action-preview/use-action-preview.ts';
import { type MenuAction, powerMenuAction } from '../actions/power-action.ts';
import { useRunMenuAction } from '../hooks/use-run-action.ts';
import { useThrottledSummary } from '../hooks/use-throttled-summary.ts';
import { entityAccessibleName, highlightKeysOf } from './accessible-names.ts';
import { nextHitTargetForKey } from './grid-navigation.ts';
import styles from './overlay-grid.module.css';

/**
 * True if a highlight selector matches the key, either exactly ("instance:W") or by kind
 * ("instance").
 */
const matchesHighlight = (selector: string, name: string): boolean =>
  selector === name || name.startsWith(`${selector}:`);

/** In a scenario with an application, the client in the picture stands for it. */
const withApplication = (target: GridHitTarget, { application }: ClusterView): GridHitTarget =>
  application && target.entity.kind === 'client'
    ? { ...target, entity: { kind: 'client', id: APPLICATION_ID } }
    : target;

interface OverlayGridProps {
  readonly hitTargets: readonly GridHitTarget[];
  readonly hexagon: ClusterLayout['hexagon'];
  /** The camera's current zoom and pan. */
  readonly transform: CameraTransform;
}

/**
 * An ARIA grid of transparent buttons placed over the clickable parts of the canvas, which makes
 * them usable by touch, keyboard, voice control and screen readers. The grid is a single tab stop,
 * and arrow keys move to the nearest neighbor.
 */
export function OverlayGrid({ hitTargets, hexagon, transform: { k, x, y } }: OverlayGridProps) {
  const throttledView = useThrottledSummary(1_000).view;
  const place = usePreviewPlacement();
  const [current, setCurrent] = useState('');
  const grid = useRef<HTMLDivElement>(null);
  const rows = useMemo(() => groupByRow(hitTargets), [hitTargets]);
  if (!throttledView) return null;
  const tabStopId = hitTargets.some(({ id }) => id === current) ? current : hitTargets[0]?.id;

  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    // Leave Alt+arrow and Meta+arrow to the browser's history navigation.
    if (event.altKey || event.metaKey) return;
    const from = (event.target as HTMLElement).dataset['target'];
    const hitTarget = hitTargets.find(({ id }) => id === from);
    const next = hitTarget && nextHitTargetForKey(hitTargets, hitTarget, event.key, event.ctrlKey);
    if (!next) return;
    event.preventDefault();
    event.stopPropagation();
    grid.current?.querySelector<HTMLElement>(`[data-target="${CSS.escape(next.id)}"]`)?.focus();
  };
  const onFocus = ({ target }: FocusEvent<HTMLElement>): void => {
    const id = target.dataset['target'];
    if (id) setCurrent(id);
  };
  return (
    <div
      ref={grid}
      role="grid"
      aria-label="Cluster"
      data-keys="stage"
      className={styles['grid']}
      style={{ transform: k === 1 ? 'none' : `translate(${x}px, ${y}px) scale(${k})` }}
      onKeyDown={onKeyDown}
      // Space toggles playback, so prevent it from also activating the focused button.
      onKeyUp={(event) => event.key === ' ' && event.preventDefault()}
      onFocus={onFocus}
    >
      {rows.map((row) => (
        <div role="row" key={row[0]?.row} className={styles['row']}>
          {row.map((hitTarget) => (
            <GridCell
              key={hitTarget.id}
              hitTarget={withApplication(hitTarget, throttledView)}
              name={entityAccessibleName(throttledView, hitTarget.entity)}
              isTabStop={hitTarget.id === tabStopId}
              previewPlacement={place}
            />
          ))}
        </div>
      ))}
      <FocusedGroupHighlight view={throttledView} hexagon={hexagon} />
    </div>
  );
}

interface FocusedGroupHighlightProps {
  readonly view: ClusterView;
  readonly hexagon: ClusterLayout['hexagon'];
}

/**
 * Outlines the hexagon when the protection group that it shows is highlighted. The hexagon needs
 * its own outline because its button, if it has one, selects the next group.
 */
function FocusedGroupHighlight({ view, hexagon: { x, y, r } }: FocusedGroupHighlightProps) {
  const group = useAppState(({ focusGroup }) => focusedGroup(view, focusGroup));
  const isHighlighted = useAppState((state) =>
    state.highlighted.some((selector) => matchesHighlight(selector, `group:${group?.id}`)),
  );
  if (!isHighlighted) return null;
  const box = { x: x - r, y: y - r, w: 2 * r, h: 2 * r };
  return <span aria-hidden="true" className={styles['focused-group']} style={positionStyle(box)} />;
}

/**
 * Returns where to show action previews: normally in the caption bar, but beside the control if the
 * window is short and kill mode is off.
 */
function usePreviewPlacement(): PreviewPlacement {
  const killMode = useAppState((state) => state.killMode);
  const isShortWindow = useMediaQuery('(max-height: 639px)');
  return isShortWindow && !killMode ? 'beside' : 'stage';
}

function groupByRow(hitTargets: readonly GridHitTarget[]): readonly (readonly GridHitTarget[])[] {
  const rows = new Map<number, GridHitTarget[]>();
  for (const hitTarget of hitTargets)
    rows.set(hitTarget.row, [...(rows.get(hitTarget.row) ?? []), hitTarget]);
  return [...rows.values()];
}

/**
 * Returns the action that kills or restarts a node or instance, or null if there is no target. The
 * object's identity changes only when its contents do.
 */
function usePowerAction(idOf: ((view: ClusterView) => string) | null) {
  const json = useClusterValue((view) => idOf && JSON.stringify(powerMenuAction(view, idOf(view))));
  return useMemo(() => JSON.parse(json ?? 'null') as MenuAction | null, [json]);
}

interface GridCellProps {
  readonly hitTarget: GridHitTarget;
  readonly name: string;
  readonly isTabStop: boolean;
  /** Where to show the preview of the action's effect. */
  readonly previewPlacement: PreviewPlacement;
}

/**
 * The button for one hit target. Memoized because its props rarely change during playback, so it
 * does not re-render on every run summary.
 */
const GridCell = memo(function Cell({
  hitTarget,
  name,
  isTabStop,
  previewPlacement,
}: GridCellProps) {
  const { store } = usePage();
  const perform = useRunMenuAction();
  const highlightKeys = useMemo(() => highlightKeysOf(hitTarget), [hitTarget]);
  const selected = useAppState(
    ({ selection }) =>
      selection !== null && highlightKeys.includes(`${selection.kind}:${selection.id}`),
  );
  const isHighlighted = useAppState((state) =>
    state.highlighted.some((selector) =>
      highlightKeys.some((name) => matchesHighlight(selector, name)),
    ),
  );
  const killMode = useAppState((state) => state.killMode);
  const subject = hitTarget.entity;
  const { select, openMenu, setHover } = store.getState();
  const isGroup = subject.kind === 'group';
  const isPinnedGroup = useAppState(
    ({ focusPinned, focusGroup }) => isGroup && focusPinned && String(focusGroup) === hitTarget.id,
  );
  const killable = !isGroup && subject.kind !== 'client' && subject.kind !== 'service';
  const killAction = usePowerAction(
    killMode && killable ? (view) => killTargetId(view, subject) : null,
  );
  const { onPointerEnter, onPointerLeave, ...previewHandlers } = useActionPreview(
    killAction && previewableAct(killAction),
    previewPlacement,
  );

  const onClick = (): void => {
    if (killAction) perform(killAction);
    // Clicking a pinned group unpins it, so that the picture follows the group being written again.
    else if (isGroup) store.getState().setFocusGroup(isPinnedGroup ? null : Number(hitTarget.id));
    else select(subject);
  };
  return (
    <div role="gridcell" className={styles['cell']} aria-selected={selected}>
      <button
        type="button"
        data-target={hitTarget.id}
        data-kind={subject.kind}
        data-emphasized={isHighlighted || undefined}
        tabIndex={isTabStop ? 0 : -1}
        className={styles['target']}
        style={positionStyle(hitTarget)}
        aria-label={name}
        aria-pressed={isGroup ? isPinnedGroup : undefined}
        onClick={onClick}
        onContextMenu={(event) => {
          event.preventDefault();
          openMenu(subject);
        }}
        onDoubleClick={() => {
          if (!killMode) store.getState().zoomable?.zoomTo?.(subject);
        }}
        {...previewHandlers}
        onPointerEnter={(event) => {
          setHover(subject);
          onPointerEnter(event);
        }}
        onPointerLeave={(event) => {
          setHover(null);
          onPointerLeave(event);
        }}
      />
      {hitTarget.powerButton ? (
        <PowerButton hitTarget={hitTarget} previewPlacement={previewPlacement} />
      ) : null}
    </div>
  );
});

/**
 * Returns the ID of the component to kill. For a segment, this is the storage node that hosts it.
 */
function killTargetId(view: ClusterView, { kind, id }: EntityRef): string {
  if (kind !== 'segment') return id;
  const segments = view.groups.flatMap((group) => group.segments);
  return segments.find((segment) => segment.id === id)?.host ?? id;
}

function PowerButton({
  hitTarget,
  previewPlacement,
}: Pick<GridCellProps, 'hitTarget' | 'previewPlacement'>) {
  const perform = useRunMenuAction();
  const action = usePowerAction(() => hitTarget.id);
  const previewHandlers = useActionPreview(action && previewableAct(action), previewPlacement);
  if (!hitTarget.powerButton || !action) return null;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={styles['power']}
      style={positionStyle(hitTarget.powerButton)}
      aria-label={action.label}
      title={action.disabledReason}
      aria-disabled={action.disabledReason !== undefined}
      {...previewHandlers}
      onClick={() => perform(action)}
    />
  );
}

const positionStyle = ({ x, y, w, h }: Rect) => ({
  insetInlineStart: x,
  insetBlockStart: y,
  inlineSize: w,
  blockSize: h,
});
