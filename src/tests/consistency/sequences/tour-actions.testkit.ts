import { formatRoute, parseRoute } from '../../../app/url/route.ts';
import { formatTourFragment, packTour } from '../../../scenario/tours/tour-link.ts';
import { compareScreens } from './checks.testkit.ts';
import type { ScreenSummary } from './driver.testkit.ts';
import type { Session } from './session.testkit.ts';

/** Longer than a tour plays between two moments. */
const TOUR_PLAYBACK_MS = 7_000;
const MAX_MOMENTS = 5;

export const TOUR_MOVE = /^(Next moment|Previous moment|Return to the tour)$/;

/** A tour leaves out its author's prediction. */
const withoutVerdict = (screen: ScreenSummary): ScreenSummary => ({
  ...screen,
  detail: screen.detail
    .replace(/(You predicted|You were right|With your own|This run has not tested).*/, '')
    .trim(),
});

/** Each caption is the index of the moment's link among the session's. */
async function checkMoment(session: Session, expectedIndex: number): Promise<void> {
  const expected = await session.driver.readInNewTab(
    withoutReplay([...session.links][expectedIndex]!),
  );
  // A practice problem keeps the reader's answer.
  if (session.screen.link.startsWith(`${expected.link}&answer=`)) return;
  const tourCaption = `${expectedIndex}`;
  session.report(
    compareScreens(
      'tour',
      withoutVerdict({ ...expected, tourCaption }),
      withoutVerdict(session.screen),
    ),
  );
  if (session.offers('Return to the tour'))
    session.report([{ kind: 'a moment of a tour changes by itself', message: expected.place }]);
}

/** However the reader gets to a moment, it must look as its own link does. */
export async function moveInTour(session: Session, name: string): Promise<void> {
  const { driver, screen } = session;
  const offset = Number(name === 'Next moment') - Number(name === 'Previous moment');
  await session.perform(`press “${name}” and let it play`, async () => {
    await driver.press(name);
    await driver.wait(TOUR_PLAYBACK_MS);
  });
  await checkMoment(session, Number(screen.tourCaption) + offset);
}

/** A tour's editor takes the moment of a replay as a plain one. */
function withoutReplay(link: string): string {
  const route = parseRoute(link);
  if (route?.kind !== 'run' || !('replay' in route.ui)) return link;
  const { replay: _, ...ui } = route.ui;
  return formatRoute({ ...route, ui });
}

/** Opens a tour of the last screens that the user has seen, and follows it for some moments. */
export async function followOwnTour(session: Session, presses: number): Promise<void> {
  const moments = [...session.links.add(session.screen.link)]
    .map(withoutReplay)
    .map((link, index) => ({ link, caption: `${index}` }))
    .slice(-MAX_MOMENTS);
  const fragment = formatTourFragment({ body: packTour({ title: '', moments })!, index: 0 });
  if (fragment === session.screen.address) return;
  await session.perform('open a tour of the last screens', () => session.driver.follow(fragment));
  await checkMoment(session, Number(moments[0]!.caption));
  for (let k = 0; k < presses && session.offers('Next moment'); k++)
    await moveInTour(session, 'Next moment');
}
