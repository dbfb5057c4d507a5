import { type KeyboardEvent, useCallback } from 'react';
import { PANEL_PERCENT_RANGE } from '../../../app/store/storage.ts';
import { bindDrag } from '../../../graphics/host/drag.ts';
import { clamp } from '../../../graphics/scene/drawing/geometry.ts';
import { useAppState, useCommand, usePage } from '../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../kit/modifiers.ts';
import styles from './splitter.module.css';

const KEY_STEP_PERCENT = 2;
const { min, max } = PANEL_PERCENT_RANGE;

const percentAt = ({ clientX }: PointerEvent): number => (100 * clientX) / innerWidth;

/**
 * Resizes the column by dragging or with the arrow keys. Enter or a double click closes the
 * panel.
 */
export function PanelSplitter() {
  const { store } = usePage();
  // Close the panel through its command, so that the shortcut reopens the same panel.
  const close = useCommand('panel');
  const value = useAppState((state) => state.settings.panel.size);
  const resize = useCallback(
    (to: number): void => store.getState().setPanelSize(clamp(to, min, max)),
    [store],
  );

  const steps: Readonly<Record<string, number>> = {
    ArrowRight: value + KEY_STEP_PERCENT,
    ArrowLeft: value - KEY_STEP_PERCENT,
    Home: min,
    End: max,
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    if (hasBrowserModifier(event)) return;
    const next = steps[event.key];
    if (event.key === 'Enter') void close.run();
    else if (next !== undefined) resize(next);
    else return;
    event.preventDefault();
  };

  const bindPointer = useCallback(
    (element: HTMLElement | null): void => {
      if (!element) return;
      let offsetPercent = 0;
      bindDrag(element, {
        start(event) {
          offsetPercent = store.getState().settings.panel.size - percentAt(event);
        },
        move: (event) => resize(percentAt(event) + offsetPercent),
      });
    },
    [store, resize],
  );

  return (
    <div
      role="separator"
      tabIndex={0}
      aria-label="Panel width"
      aria-controls="panel"
      aria-orientation="vertical"
      aria-valuenow={Math.round(value)}
      aria-valuemin={min}
      aria-valuemax={max}
      className={styles['splitter']}
      onKeyDown={onKeyDown}
      ref={bindPointer}
      onDoubleClick={() => void close.run()}
    />
  );
}
