import type { AppServices } from '../../app/app.ts';
import { stopAll } from '../kit/stop-all.ts';

type Services = Pick<AppServices, 'player' | 'questions'>;

/** Calls `listener` on every frame of playback, and whenever the question changes. */
export function followPlayback({ player, questions }: Services, listener: () => void) {
  return stopAll([player.subscribe(listener), questions.subscribe(listener)]);
}
