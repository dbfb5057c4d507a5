import { type ComponentProps, useLayoutEffect, useRef } from 'react';
import { useSandbox } from '../kit/hooks/sandbox.ts';
import { useFollowed } from '../kit/hooks/use-followed.ts';
import { Icon } from '../kit/icon.tsx';
import { bindTimeSlider, type Timeline } from './playback-controls.ts';

interface TimelineProps {
  /** Must keep its identity between renders. */
  readonly timeline: Timeline;
}

/** Follows playback without rendering again. */
export function TimeSlider({ timeline, ...props }: TimelineProps & ComponentProps<'input'>) {
  const { playing } = useSandbox();
  const slider = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (!slider.current) return;
    const update = bindTimeSlider(slider.current, playing, timeline);
    update();
    return playing.player.subscribe(update);
  }, [playing, timeline]);
  return <input ref={slider} type="range" {...props} />;
}

const PLAY_LABELS = { play: 'Play', pause: 'Pause', replay: 'Replay' } as const;

export function PlayButton({ timeline, ...props }: TimelineProps & ComponentProps<'button'>) {
  const { player, director } = useSandbox().playing;
  const action = useFollowed([player, director], () =>
    director.isPlaying() ? 'pause' : timeline.isAtEnd?.() ? 'replay' : 'play',
  );
  return (
    <button
      type="button"
      aria-label={PLAY_LABELS[action]}
      data-icon={action}
      onClick={() => (director.isPlaying() ? director.pause() : director.play())}
      {...props}
    >
      <Icon name={action} />
    </button>
  );
}
