import { joinSentences } from '../../../lessons/captions/cluster/caption-parts.ts';
import { states } from '../../../lessons/captions/cluster/facts.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import type { OpenedChoice, OpenedValue } from '../opened-choice.ts';
import type { ScreenContent } from '../sandbox-screen.ts';

interface Presenter {
  readonly opened: OpenedChoice;
  readonly controls: { watch(): Promise<void> };
  screen(): ScreenContent;
}

/**
 * Ends the steps, because the user has opened something that they cannot be shown with. Returns a
 * function that makes a screen say so and offer the way back, for as long as the run stays there.
 */
export function endSteps(
  { player, director, stepper, stepSelection }: PlayerHandle,
  presenter: Presenter,
  openedBefore: OpenedValue,
): (screen: ScreenContent) => ScreenContent {
  const [selection, replay] = [stepSelection.getState(), director.isReplaying()];
  const topic = replay ? 'the whole volume' : `group ${presenter.screen().moment.group.id}`;
  director.endReplay();
  player.pause();
  stepper.stop();
  const [run, at] = [player.run(), player.position()];
  let isCurrent = true;

  function goBack(): void {
    isCurrent = false;
    presenter.opened.choose(openedBefore);
    if (replay) void presenter.controls.watch();
    else stepSelection.setState(selection);
  }

  return (screen) => {
    isCurrent &&=
      !screen.steps && player.run() === run && comparePositions(player.position(), at) === 0;
    if (!isCurrent) return screen;
    const { caption } = screen;
    const kept = states(caption, 'picked-group') ? caption : null;
    return {
      ...screen,
      caption: {
        id: 'notice.steps-ended',
        headline: 'The steps have ended.',
        detail: joinSentences(`They were about ${topic}.`, kept?.headline),
        claim: kept?.claim ?? {},
      },
      links: [[replay ? 'Watch again' : 'Back to the steps', goBack]],
      isQuiet: false,
    };
  };
}
