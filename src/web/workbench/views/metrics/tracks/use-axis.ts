import { type RefObject, useLayoutEffect, useState } from 'react';
import type { AxisDrawing } from '../../../../../app/sandbox/strip/shared-axis.ts';
import type { TimeAxis } from '../../../../../graphics/scene/metrics/layout.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { stopAll } from '../../../../kit/stop-all.ts';
import { useSharedAxis } from '../../../hooks/use-account.ts';

/** During playback, the tracks are drawn again this often, or as soon as the axis moves. */
const REFRESH_MS = 500;
const LEFT_MARGIN_PX = 56;
const RIGHT_MARGIN_PX = 12;

/** True if nothing that was drawn on the old axis would lie a pixel or more from its new place. */
const isInPlace = ({ axis: before, widthPx }: AxisDrawing, { axis: now }: AxisDrawing): boolean =>
  [...before.domain(), ...now.domain()].every((us) => Math.abs(before(us) - now(us)) * widthPx < 1);

/** Returns what the strip has drawn, or null before it has. */
export function useAxisDrawing(): AxisDrawing | null {
  const [{ player }, shared] = [usePage(), useSharedAxis()];
  const [drawing, setDrawing] = useState(shared.getState().drawing);
  useLayoutEffect(() => {
    let shown: AxisDrawing | null = null;
    let shownMs = 0;
    const update = (): void => {
      const next = shared.getState().drawing;
      if (next === shown) return;
      const isRecent = player.isPlaying() && performance.now() - shownMs < REFRESH_MS;
      const hasSameEntries = shown?.account?.entries.length === next?.account?.entries.length;
      if (isRecent && shown && next && hasSameEntries && isInPlace(shown, next)) return;
      [shown, shownMs] = [next, performance.now()];
      setDrawing(next);
    };
    update();
    return stopAll([
      shared.subscribe(update),
      player.subscribe(() => player.isPlaying() || update()),
    ]);
  }, [shared, player]);
  return drawing;
}

export type AxisPlace = Pick<TimeAxis, 'leftPx' | 'widthPx'>;

/** Returns where the strip's axis lies within `frame`. A phone's panel hides the strip, and then it fills the frame. */
export function useAxisPlace(frame: RefObject<HTMLElement | null>): AxisPlace {
  const shared = useSharedAxis();
  const [place, setPlace] = useState({ leftPx: LEFT_MARGIN_PX, widthPx: 1 });
  useLayoutEffect(() => {
    const element = frame.current;
    if (!element) return;
    const slider = document.querySelector('[data-sandbox] [data-frame=below] input');
    const measure = (): void => {
      const [own, strip] = [element.getBoundingClientRect(), slider?.getBoundingClientRect()];
      // Present scales the page, and these bounds with it. `offsetWidth` is not scaled, but rounded.
      const { offsetWidth } = element;
      const scale = offsetWidth > 0 ? Math.round((own.width / offsetWidth) * 100) / 100 : 1;
      const [leftPx, widthPx] = strip?.width
        ? [(strip.left - own.left) / scale, strip.width / scale]
        : [LEFT_MARGIN_PX, Math.max(1, element.clientWidth - LEFT_MARGIN_PX - RIGHT_MARGIN_PX)];
      setPlace((old) =>
        old.leftPx === leftPx && old.widthPx === widthPx ? old : { leftPx, widthPx },
      );
    };
    shared.setState({ isShared: true });
    measure();
    const observer = new ResizeObserver(measure);
    for (const each of [element, slider]) if (each) observer.observe(each);
    return () => {
      observer.disconnect();
      shared.setState({ isShared: false });
    };
  }, [frame, shared]);
  return place;
}
