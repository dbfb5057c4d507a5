import { type KeyboardEvent, useState } from 'react';
import { clamp } from '../../../../graphics/scene/drawing/geometry.ts';
import type { HitTarget, Picture, Viewport } from '../../../../graphics/scene/drawing/picture.ts';
import { ViewCanvas } from '../frame/view-canvas.tsx';
import styles from './lab.module.css';

interface ExperimentChartProps<T extends HitTarget> {
  readonly label: string;
  readonly hint: string;
  /** False until the chart has results to export. */
  readonly isReady?: boolean;
  /** True if the chart has a layout for a short view. Other charts scroll there. */
  readonly shrinks?: true;
  /** `cursor` is the ID of the hit target that has the keyboard cursor. */
  draw(cursor: string | null, viewport: Viewport): Picture<T>;
  /** Opens the run behind a mark, on a click or Enter. */
  open?(target: T): void;
}

const STEP_BY_KEY: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
};

/** A chart whose hit targets the arrow keys visit in order. */
export function ExperimentChart<T extends HitTarget>(props: ExperimentChartProps<T>) {
  const { label, hint, isReady = true, draw, open } = props;
  const [cursor, setCursor] = useState<string | null>(null);
  const [readout, setReadout] = useState<string | null>(null);
  const onKey = ({ key }: KeyboardEvent, { hitTargets }: Picture<T>): boolean => {
    const index = hitTargets.findIndex(({ id }) => id === cursor);
    const [current, step] = [hitTargets[index], STEP_BY_KEY[key]];
    if (key === 'Enter' && current) open?.(current);
    if (step) setCursor(hitTargets[clamp(index + step, 0, hitTargets.length - 1)]?.id ?? null);
    return step !== undefined || (key === 'Enter' && open !== undefined);
  };
  return (
    <div className={styles['chart']} data-shrinks={props.shrinks}>
      <ViewCanvas<Picture<T>>
        {...{ label, hint, readout, onKey }}
        isReady={() => isReady}
        onClick={(target) => {
          setCursor(target.id);
          open?.(target as T);
          return true;
        }}
        draw={(viewport) => {
          const picture = draw(cursor, viewport);
          // A mark's description changes as more results arrive.
          setReadout(picture.hitTargets.find(({ id }) => id === cursor)?.name ?? null);
          return picture;
        }}
      />
    </div>
  );
}
