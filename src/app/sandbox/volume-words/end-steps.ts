import type { Opened } from '../../../analysis/cluster/options.ts';
import { openedGroupId } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { joinSentences } from '../../../lessons/captions/cluster/caption-parts.ts';
import { states } from '../../../lessons/captions/cluster/facts.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import { isAbout } from '../../../text/subject.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import type { OpenedChoice, OpenedValue } from '../opened-choice.ts';
import type { ScreenContent } from '../sandbox-screen.ts';

/**
 * Returns what is drawn opened at a step among tiles. The user's choice shows only one group's nodes,
 * so it is set aside while the step is about others. A replay is about the whole volume.
 */
export function openedAtStep(screen: ScreenContent, chosen: Opened): Opened | null {
  if (screen.replayEntry !== undefined) return null;
  const { view, group, write } = screen.moment;
  const [own = null, chosenGroup] = [screen.options.opened, openedGroupId(chosen)];
  const needsOtherNode = view.hosts.some(
    ({ id }) =>
      (id === chosen.id || isAbout(screen.caption.subject, id)) &&
      group.segments.every(({ host }) => host !== id),
  );
  if (needsOtherNode) return own;
  if (chosenGroup === null) return chosen;
  // The step's group can also be one that holds up a write to another.
  const isElsewhere = !!write?.groups[0] && write.groups.every(({ id }) => id !== group.id);
  return own ?? (chosenGroup === group.id && !isElsewhere ? chosen : null);
}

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
