import type { PlayerHandle } from '../player/create-player.ts';
import type { AppStore } from '../store/app-store.ts';

/**
 * Holds the covered screen still while the course is open. If Search, a file or the console API
 * changes the run meanwhile, the course closes to show the result.
 */
export function holdPlaybackUnderCourse({ player, director }: PlayerHandle, store: AppStore): void {
  let release: (() => void) | null = null;
  let coveredRun = player.run();
  store.subscribe(({ course }, before) => {
    if ((course === null) === (before.course === null)) return;
    const previous = release;
    release = null;
    previous?.();
    if (course === null) return;
    coveredRun = player.run();
    release = director.hold();
  });
  player.subscribe(() => {
    if (release && player.run() !== coveredRun) store.getState().closeCourse();
  });
}
