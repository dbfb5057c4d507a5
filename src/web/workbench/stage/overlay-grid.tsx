import { type FocusEvent, type KeyboardEvent, useRef, useState } from 'react';
import { groupStatusText } from '../../../status/components/groups.ts';
import { useThrottledSummary } from '../hooks/use-throttled-summary.ts';
import { entityAccessibleName } from './accessible-names.ts';
import { EntityCell, PictureCell } from './grid-cells.tsx';
import { nextTargetForKey } from './grid-navigation.ts';
import type { Grid } from './grid-targets.ts';
import styles from './overlay-grid.module.css';

/**
 * An ARIA grid of transparent buttons placed over the clickable parts of the canvas, which makes
 * them usable by touch, keyboard, voice control and screen readers. The grid is a single tab stop,
 * and arrow keys move to the nearest neighbor.
 */
export function OverlayGrid({ rows }: Grid) {
  const { view } = useThrottledSummary(1_000);
  const [current, setCurrent] = useState('');
  const grid = useRef<HTMLDivElement>(null);
  if (!view) return null;
  const targets = rows.flat();
  const tabStopId = targets.some(({ id }) => id === current) ? current : targets[0]?.id;

  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    // Leave Alt+arrow and Meta+arrow to the browser's history navigation.
    if (event.altKey || event.metaKey) return;
    const fromId = (event.target as HTMLElement).dataset['target'];
    const from = targets.find(({ id }) => id === fromId);
    const next = from && nextTargetForKey(targets, from, event.key, event.ctrlKey);
    if (!next) return;
    event.preventDefault();
    event.stopPropagation();
    grid.current?.querySelector<HTMLElement>(`[data-target="${CSS.escape(next.id)}"]`)?.focus();
  };
  const onFocus = ({ target }: FocusEvent<HTMLElement>): void => {
    const id = target.dataset['target'];
    if (id) setCurrent(id);
  };
  const isBlocked = (id: string): boolean => {
    const group = view.groups[Number(id)];
    return group !== undefined && groupStatusText(view, group).startsWith('writes blocked');
  };
  return (
    <div
      ref={grid}
      role="grid"
      aria-label="Cluster"
      data-keys="stage"
      className={styles['grid']}
      onKeyDown={onKeyDown}
      // Space toggles playback, so prevent it from also activating the focused button.
      onKeyUp={(event) => event.key === ' ' && event.preventDefault()}
      onFocus={onFocus}
    >
      {rows.map((row) => (
        <div role="row" key={row[0]?.id} className={styles['row']}>
          {row.map((target) =>
            'name' in target ? (
              <PictureCell key={target.id} target={target} isTabStop={target.id === tabStopId} />
            ) : (
              <EntityCell
                key={target.isCount ? 'count' : target.id}
                target={target}
                name={entityAccessibleName(view, target.entity)}
                isTabStop={target.id === tabStopId}
                isApplication={target.entity.kind === 'client' && view.application !== undefined}
                isBlocked={target.entity.kind === 'group' && isBlocked(target.id)}
              />
            ),
          )}
        </div>
      ))}
    </div>
  );
}
