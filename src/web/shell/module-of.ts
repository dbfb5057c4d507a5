import type { Screen } from '../../app/store/navigation/screen.ts';
import type { ScreenModule } from './screen-modules.ts';

/**
 * Returns the module that renders a screen. `hasLesson` is true if a drill is being played instead
 * of showing its report, or if the first screen is zoomed to another level.
 */
export function moduleOf(screen: Screen, hasLesson: boolean): ScreenModule {
  const { kind } = screen;
  if (kind === 'first' && hasLesson) return 'question';
  if (kind === 'drill' && hasLesson) return 'incident';
  return kind === 'puzzle' ? 'chapter' : kind;
}
