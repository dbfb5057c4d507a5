import { useLayoutEffect, useRef } from 'react';
import { useSharedAxis } from '../../../hooks/use-account.ts';
import styles from './tracks.module.css';
import type { AxisPlace } from './use-axis.ts';

/** Continues the strip's playhead upward. It moves without a render, in the same frame as the strip's. */
export function Playhead({ leftPx, widthPx }: AxisPlace) {
  const shared = useSharedAxis();
  const line = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const move = (): void => {
      // Setting the same style again is free, and most frames move it by far less than this.
      const x = Math.round(4 * (leftPx + shared.getState().playhead * widthPx)) / 4;
      if (line.current) line.current.style.transform = `translateX(${x}px)`;
    };
    move();
    return shared.subscribe(({ playhead }, before) => playhead === before.playhead || move());
  }, [shared, leftPx, widthPx]);
  return <div ref={line} className={styles['playhead']} data-playhead />;
}
