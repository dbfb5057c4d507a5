/** Adds what a route or a tour holds of the user's to what `listUserData` finds in its runs. */

import { deepEqual } from '../../base/json-values.ts';
import type { Question } from '../../lessons/kit/question.ts';
import { listUserData } from '../../scenario/files/user-data.ts';
import type { Run } from '../../scenario/run.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import { formatCount } from '../../text/format.ts';
import { quoteWord } from '../../text/word.ts';
import { formatPracticeAddress } from '../practice/practice-address.ts';
import type { QuestionController } from '../questions/question-controller.ts';
import { screenOpenings } from '../questions/runner/question-openings.ts';
import type { LinkSync } from '../url/link-sync.ts';
import type { Route, RunRoute } from '../url/route.ts';
import { parseMomentLink } from '../url/tour-route.ts';

/** A lesson's controls change its settings, but never these. */
const contentOf = ({ scenario: { id, title, says, config } }: Run) => [
  id,
  title,
  says,
  config.volume,
];

/** Returns the part of a route's run that its lesson supplied. `opening` is known if the lesson is open. */
function lessonRunsOf({ screen, run }: RunRoute, opening: Run | undefined): readonly Run[] {
  const hasOwnRun = ['workbench', 'first', 'drill'].includes(screen.kind);
  if (hasOwnRun || (opening && !deepEqual(contentOf(opening), contentOf(run))))
    return opening ? [opening] : [];
  return [{ scenario: run.scenario, seed: run.seed, interventions: opening?.interventions ?? [] }];
}

/** Returns the parameters of a route's practice problem or edited log. */
function parametersOf(route: Route): URLSearchParams {
  if (route.kind === 'run')
    return new URLSearchParams(`${route.ui['problem'] ?? route.ui['log'] ?? ''}`);
  if (route.kind === 'invalid') return new URLSearchParams();
  return new URLSearchParams(route.practice ? formatPracticeAddress(route.practice) : route.log);
}

function listBesideRun(route: Route): readonly string[] {
  const parameters = parametersOf(route);
  const seed = parameters.get('seed');
  const word = route.kind === 'run' && route.ui['word'];
  return [
    route.kind === 'run' && route.title !== '' && `the title “${route.title}”`,
    typeof word === 'string' && `the word ${quoteWord(word)}`,
    parameters.has('log') && 'your log',
    // A seed is often a student's name or ID.
    seed !== null && `the seed ${quoteWord(seed)}`,
    parameters.has('answer') && 'your answer',
  ].filter((phrase) => phrase !== false);
}

/** Lists what the routes hold of the user's. `question` is the lesson on screen, if any. */
function listRouteUserData(
  routes: readonly Route[],
  question: Question | null = null,
): readonly string[] {
  const runRoutes = routes.filter((route) => route.kind === 'run');
  const lessonRuns = runRoutes.flatMap((route) =>
    lessonRunsOf(route, question?.opening(route.run)?.run),
  );
  const runs = runRoutes.map(({ run }) => run);
  const openings = [...screenOpenings('own'), ...screenOpenings('your-write')];
  const inRuns = listUserData(runs, [...openings.map(({ run }) => run), ...lessonRuns]);
  return [...new Set([...inRuns, ...routes.flatMap(listBesideRun)])];
}

interface Screen {
  readonly links: Pick<LinkSync, 'currentRoute'>;
  readonly questions: Pick<QuestionController, 'unzoomedQuestion'>;
}

/** Lists what a link to the screen holds of the user's. */
export const listScreenUserData = (
  { links, questions }: Screen,
  route: Route = links.currentRoute(),
): readonly string[] => listRouteUserData([route], questions.unzoomedQuestion);

/** Lists what a file holds that has only the screen's run. */
export function listRunUserData(screen: Screen): readonly string[] {
  const route = screen.links.currentRoute({ title: '', needsRun: true });
  return listScreenUserData(screen, route.kind === 'run' ? { ...route, ui: {} } : route);
}

export function listTourUserData({ title, moments }: Tour): readonly string[] {
  const captions = moments.filter(({ caption }) => caption !== '').length;
  return [
    ...listRouteUserData(moments.map(({ link }) => parseMomentLink(link))),
    ...(title === '' ? [] : ['the tour’s title']),
    ...(captions > 0 ? [formatCount(captions, 'caption')] : []),
  ];
}
