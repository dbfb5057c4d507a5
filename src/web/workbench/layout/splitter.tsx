import type { KeyboardEvent, PointerEvent } from 'react';
import { hasBrowserModifier } from '../../kit/modifiers.ts';
import styles from './splitter.module.css';

interface SplitterProps {
  readonly label: string;
  /** The ID of the panel that this splitter resizes. */
  readonly controls: string;
  /** The panel's width as a percentage of the window. */
  readonly value: number;
  readonly min: number;
  readonly max: number;
  onResize(value: number): void;
  onToggle(): void;
}

const KEY_STEP_PERCENT = 2;

/**
 * Resizes a right-hand panel by dragging or with the arrow keys. Enter or a double click closes the
 * panel.
 */
export function Splitter(props: SplitterProps) {
  const { value, min, max, onResize, onToggle } = props;
  const resize = (to: number): void => onResize(Math.min(max, Math.max(min, to)));

  const steps: Readonly<Record<string, number>> = {
    ArrowRight: value - KEY_STEP_PERCENT,
    ArrowLeft: value + KEY_STEP_PERCENT,
    Home: min,
    End: max,
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    if (hasBrowserModifier(event)) return;
    const next = steps[event.key];
    if (event.key === 'Enter') onToggle();
    else if (next !== undefined) resize(next);
    else return;
    event.preventDefault();
  };

  const onPointerDown = (event: PointerEvent): void => {
    if (event.button === 0) event.currentTarget.setPointerCapture(event.pointerId);
  };
  const onPointerMove = (event: PointerEvent): void => {
    if (event.currentTarget.hasPointerCapture(event.pointerId))
      resize(100 - (100 * event.clientX) / innerWidth);
  };

  return (
    <div
      role="separator"
      tabIndex={0}
      aria-label={props.label}
      aria-controls={props.controls}
      aria-orientation="vertical"
      aria-valuenow={Math.round(value)}
      aria-valuemin={min}
      aria-valuemax={max}
      className={styles['splitter']}
      onKeyDown={onKeyDown}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onDoubleClick={onToggle}
    />
  );
}
