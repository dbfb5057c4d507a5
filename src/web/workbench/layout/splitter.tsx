import { type KeyboardEvent, type PointerEvent, useRef } from 'react';
import { PANEL_PERCENT_RANGE } from '../../../app/store/storage.ts';
import { useAppState, useCommand, usePage } from '../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../kit/modifiers.ts';
import styles from './splitter.module.css';

const KEY_STEP_PERCENT = 2;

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
  const offsetPercent = useRef(0);
  const { min, max } = PANEL_PERCENT_RANGE;
  const resize = (to: number): void =>
    store.getState().setPanelSize(Math.min(max, Math.max(min, to)));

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

  const onPointerDown = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    offsetPercent.current = value - percentAt(event);
  };
  const onPointerMove = (event: PointerEvent): void => {
    // A swipe reports one movement before the browser takes it for scrolling.
    const isSwipe =
      event.pointerType === 'touch' && Math.abs(event.movementY) > Math.abs(event.movementX);
    if (!isSwipe && event.currentTarget.hasPointerCapture(event.pointerId))
      resize(percentAt(event) + offsetPercent.current);
  };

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
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onDoubleClick={() => void close.run()}
    />
  );
}
