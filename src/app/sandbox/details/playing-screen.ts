import { captionOfLine } from '../../../text/action-line.ts';
import type { ActionLine } from '../../../text/caption.ts';
import type { ScreenContent } from '../sandbox-screen.ts';

/**
 * Returns the screen on the way to a step. The picture moves under the line, while the controls
 * stay as they were at the press, so that none changes under the pointer.
 */
export function playingScreen(
  current: ScreenContent,
  previous: ScreenContent | null,
  line: ActionLine | null,
): ScreenContent {
  const { links, steps } = previous?.steps ? previous : current;
  const { caption } = current;
  return {
    ...current,
    links,
    steps,
    caption: line ? captionOfLine(line, caption.subject) : caption,
  };
}
