import { type FocusEvent, type KeyboardEvent, memo, useMemo, useRef, useState } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { CameraTransform } from '../../../graphics/render/camera.ts';
import type { Rect } from '../../../graphics/scene/drawing/display.ts';
import type { ClusterLayout, GridHitTarget } from '../../../graphics/scene/layout/layout.ts';
import { focusedGroup } from '../../../graphics/scene/machines/quorum-readings.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { type Action, powerAction } from '../actions/power-action.ts';
import { foreseeable } from '../foresight/foreseeable.ts';
import { type PreviewPlacement, useForesight } from '../foresight/use-foresight.ts';
import { useApp, usePage, useSummary } from '../hooks/page.ts';
import { useMedia } from '../hooks/use-media.ts';
import { usePerform } from '../hooks/use-perform.ts';
import { useSlowSummary } from '../hooks/use-slow-summary.ts';
import { nextHitTargetForKey } from './neighbour.ts';
import styles from './overlay-grid.module.css';
import { entityAccessibleName, namesOf } from './spot-names.ts';

/** Whether a thing is pointed out: by its name, or with all of its kind. */
const isMeant = (at: string, name: string): boolean => at === name || name.startsWith(`${at}:`);

interface OverlayGridProps {
  readonly hitTargets: readonly GridHitTarget[];
  readonly hexagon: ClusterLayout['hexagon'];
  /** Where the camera looks. */
  readonly transform: CameraTransform;
}

/**
 * A real, transparent button over everything drawn that can be pressed: for fingers, keyboards,
 * voices and screen readers alike. One tab stop; arrows go to the nearest neighbour.
 */
export function OverlayGrid({ hitTargets, hexagon, transform: { k, x, y } }: OverlayGridProps) {
  const slowView = useSlowSummary(1_000).view;
  const place = usePreviewPlacement();
  const [current, setCurrent] = useState('');
  const grid = useRef<HTMLDivElement>(null);
  const rows = useMemo(() => rowsOf(hitTargets), [hitTargets]);
  if (!slowView) return null;
  const tabStop = hitTargets.some(({ id }) => id === current) ? current : hitTargets[0]?.id;

  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    // With these, arrows go back and forward in the browser.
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
      // Space is play and pause here; a button must not also be pressed by it.
      onKeyUp={(event) => event.key === ' ' && event.preventDefault()}
      onFocus={onFocus}
    >
      {rows.map((row) => (
        <div role="row" key={row[0]?.row} className={styles['row']}>
          {row.map((hitTarget) => (
            <Cell
              key={hitTarget.id}
              hitTarget={hitTarget}
              name={entityAccessibleName(slowView, hitTarget.entity)}
              tabStop={hitTarget.id === tabStop}
              place={place}
            />
          ))}
        </div>
      ))}
      <GroupAtHand view={slowView} hexagon={hexagon} />
    </div>
  );
}

interface GroupAtHandProps {
  readonly view: ClusterView;
  readonly hexagon: ClusterLayout['hexagon'];
}

/** Points out the group that the hexagon shows: what can be pressed there leads to another one, if to any. */
function GroupAtHand({ view, hexagon: { x, y, r } }: GroupAtHandProps) {
  const group = useApp(({ focusGroup }) => focusedGroup(view, focusGroup));
  const pointed = useApp((state) =>
    state.highlighted.some((at) => isMeant(at, `group:${group?.id}`)),
  );
  if (!pointed) return null;
  const box = { x: x - r, y: y - r, w: 2 * r, h: 2 * r };
  return <span aria-hidden="true" className={styles['at-hand']} style={placeOf(box)} />;
}

/** In the line above the stage; where that has no room of its own, beside the control. */
function usePreviewPlacement(): PreviewPlacement {
  const killMode = useApp((state) => state.killMode);
  const isLow = useMedia('(max-height: 639px)');
  return isLow && !killMode ? 'beside' : 'stage';
}

function rowsOf(hitTargets: readonly GridHitTarget[]): readonly (readonly GridHitTarget[])[] {
  const rows = new Map<number, GridHitTarget[]>();
  for (const hitTarget of hitTargets)
    rows.set(hitTarget.row, [...(rows.get(hitTarget.row) ?? []), hitTarget]);
  return [...rows.values()];
}

/** What switches a machine off or on again; the same action as long as it does the same, and null for no machine. */
function usePower(idOf: ((view: ClusterView) => string) | null) {
  const json = useSummary(({ view }) =>
    view && idOf ? JSON.stringify(powerAction(view, idOf(view))) : 'null',
  );
  return useMemo(() => JSON.parse(json) as Action | null, [json]);
}

interface CellProps {
  readonly hitTarget: GridHitTarget;
  readonly name: string;
  readonly tabStop: boolean;
  /** Where it says what it would do. */
  readonly place: PreviewPlacement;
}

/** Everything about it stands still while time runs on: it is not rendered again for each summary. */
const Cell = memo(function Cell({ hitTarget, name, tabStop, place }: CellProps) {
  const { store } = usePage();
  const perform = usePerform();
  const names = useMemo(() => namesOf(hitTarget), [hitTarget]);
  const selected = useApp(
    ({ selection }) => selection !== null && names.includes(`${selection.kind}:${selection.id}`),
  );
  const pointed = useApp((state) =>
    state.highlighted.some((at) => names.some((name) => isMeant(at, name))),
  );
  const killMode = useApp((state) => state.killMode);
  const subject = hitTarget.entity;
  const { select, openMenu, setHover } = store.getState();
  const isGroup = subject.kind === 'group';
  const isAtHand = useApp(
    ({ focusPinned, focusGroup }) => isGroup && focusPinned && String(focusGroup) === hitTarget.id,
  );
  const killable = !isGroup && subject.kind !== 'client' && subject.kind !== 'service';
  const kills = usePower(killMode && killable ? (view) => killTargetId(view, subject) : null);
  const { onPointerEnter, onPointerLeave, ...previewHandlers } = useForesight(
    kills && foreseeable(kills),
    place,
  );

  const onClick = (): void => {
    if (kills) perform(kills);
    // Pressed again, it lets the picture go on with whatever is written.
    else if (isGroup) store.getState().setFocusGroup(isAtHand ? null : Number(hitTarget.id));
    else select(subject);
  };
  return (
    <div role="gridcell" className={styles['cell']} aria-selected={selected}>
      <button
        type="button"
        data-target={hitTarget.id}
        data-kind={subject.kind}
        data-pointed={pointed || undefined}
        tabIndex={tabStop ? 0 : -1}
        className={styles['target']}
        style={placeOf(hitTarget)}
        aria-label={name}
        aria-pressed={isGroup ? isAtHand : undefined}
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
      {hitTarget.powerButton ? <PowerButton hitTarget={hitTarget} place={place} /> : null}
    </div>
  );
});

/** In kill mode a segment stands for the node it is on. */
function killTargetId(view: ClusterView, { kind, id }: EntityRef): string {
  if (kind !== 'segment') return id;
  const segments = view.groups.flatMap((group) => group.segments);
  return segments.find((segment) => segment.id === id)?.host ?? id;
}

function PowerButton({ hitTarget, place }: Pick<CellProps, 'hitTarget' | 'place'>) {
  const perform = usePerform();
  const action = usePower(() => hitTarget.id);
  const previewHandlers = useForesight(action && foreseeable(action), place);
  if (!hitTarget.powerButton || !action) return null;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={styles['power']}
      style={placeOf(hitTarget.powerButton)}
      aria-label={action.label}
      title={action.blocked}
      aria-disabled={action.blocked !== undefined}
      {...previewHandlers}
      onClick={() => perform(action)}
    />
  );
}

const placeOf = ({ x, y, w, h }: Rect) => ({
  insetInlineStart: x,
  insetBlockStart: y,
  inlineSize: w,
  blockSize: h,
});
