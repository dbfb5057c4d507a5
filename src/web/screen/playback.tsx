/** The sandbox's controls as components. They follow playback without re-rendering. */
import { type HTMLAttributes, useLayoutEffect, useRef } from 'react';
import { bindPlayButton, bindTimeSlider, type Timeline } from '../frame/playback-controls.ts';
import { usePage } from '../kit/hooks/page.ts';

interface ControlProps extends HTMLAttributes<HTMLElement> {
  /** Must keep its identity between renders. */
  readonly timeline: Timeline;
}

export function TimeSlider({ timeline, ...props }: ControlProps) {
  const { player } = usePage();
  const slider = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (!slider.current) return;
    const update = bindTimeSlider(slider.current, player, timeline);
    update();
    return player.subscribe(update);
  }, [player, timeline]);
  return <input ref={slider} type="range" {...props} />;
}

export function PlayButton({ timeline, ...props }: ControlProps) {
  const { player } = usePage();
  const button = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (!button.current) return;
    const update = bindPlayButton(button.current, player, timeline);
    update();
    return player.subscribe(update);
  }, [player, timeline]);
  return <button ref={button} type="button" {...props} />;
}
