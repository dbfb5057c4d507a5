import type { AppServices } from '../../../app/app.ts';
import type { RunScreen } from '../../../app/store/navigation/screen.ts';
import { viewName } from '../../../app/store/views.ts';
import type { CapturedMoment } from '../../../app/tours/tour-draft.ts';
import { fragmentOf } from '../../../app/url/fragment.ts';
import { previewLink } from '../../../app/url/screen-keys.ts';
import { parseMomentLink } from '../../../app/url/tour-route.ts';
import { questionScreenTitle } from '../../../lessons/course/question-text.ts';
import { storyPlace } from '../../../lessons/course/story-place.ts';
import { statusGroupId } from '../../../status/cluster/status-group.ts';
import { isOutOfService, segmentStatus } from '../../../status/components/segments.ts';
import { capitalize } from '../../../text/format.ts';
import { formatClockTime } from '../../../text/time.ts';

/** Returns what is on screen as a moment of a tour. */
export function captureMoment({ links, player }: AppServices): CapturedMoment {
  const view = player.view();
  const slots = view.groups[statusGroupId(view)]?.segments
    .filter((segment) => !isOutOfService(segmentStatus(view, segment)))
    .map(({ slot }) => slot);
  return { link: fragmentOf(links.currentLink({ title: '', omitsReplay: true })), slots };
}

function screenName(screen: RunScreen, isStepping: boolean): string | undefined {
  if (screen.kind === 'workbench') return viewName(isStepping ? 'cluster' : screen.view);
  const { kind, lesson } = screen;
  if (kind === 'first') return undefined;
  if (lesson === 'lose') return 'Lose a write';
  if (kind === 'log') return lesson === 'vdl' ? 'The VDL' : 'Your own log';
  if (kind !== 'question') return capitalize(kind);
  return storyPlace(lesson)?.section ?? questionScreenTitle(lesson);
}

/** Names a moment's screen and its simulated time, as in "Log · 6.512 ms". */
export function describeMoment(link: string): string {
  const route = parseMomentLink(link);
  const time = route.kind === 'run' && formatClockTime(route.at?.timeUs ?? 0);
  const omission = route.kind === 'run' && route.run.leftOut && 'one action left out';
  const isStepping = route.kind === 'run' && route.step !== null;
  const { screen } = route.kind === 'run' ? route : previewLink(link);
  return [screenName(screen, isStepping), time, omission].filter(Boolean).join(' · ');
}
