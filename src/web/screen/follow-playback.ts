import type { AppServices } from '../../app/app.ts';

type Services = Pick<AppServices, 'player' | 'questions'>;

/** Calls `listener` on every frame of playback, and whenever the question changes. */
export function followPlayback({ player, questions }: Services, listener: () => void) {
  const stops = [player.subscribe(listener), questions.subscribe(listener)];
  return (): void => {
    for (const stop of stops) stop();
  };
}
