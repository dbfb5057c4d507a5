import { FIRST_SCREEN } from '../../app/store/navigation/screen.ts';
import type { TourPlace } from '../../app/tours/tour-player.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { parseRunRoute, type RunRoute } from '../../app/url/route.ts';
import { parseTourRoute } from '../../app/url/tour-route.ts';
import {
  createLandingRun,
  LANDING_SIM_US_PER_SECOND,
  LANDING_START_POSITION,
} from '../../scenario/landing-run.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import type { EmbedParams } from './embed-params.ts';

export interface ParsedEmbedLink {
  readonly link: RunRoute;
  readonly tour?: TourPlace;
  readonly problems: readonly string[];
}

export const LANDING_ROUTE: RunRoute = {
  kind: 'run',
  screen: FIRST_SCREEN,
  step: null,
  run: createLandingRun(),
  at: LANDING_START_POSITION,
  play: false,
  title: '',
  ui: {},
};

export const rateOf = ({ ui: { rate } }: RunRoute): number =>
  typeof rate === 'number' && rate >= 1 && rate <= 1e9 ? rate : LANDING_SIM_US_PER_SECOND;

/** Decodes the run or the tour in the embed URL. The default is the first screen's run. */
export function parseEmbedLink({ run, from, problems }: EmbedParams): Result<ParsedEmbedLink> {
  if (run === '') return ok({ link: { ...LANDING_ROUTE, at: from ?? LANDING_ROUTE.at }, problems });
  const link = parseTourRoute(run, browserUrl) ?? parseRunRoute(run, true);
  if (link.kind === 'invalid') return err(link.problem.message);
  if (link.kind === 'tour')
    return ok({ link: LANDING_ROUTE, tour: link, problems: problems.concat(link.warning ?? []) });
  const { adjusted = [], engineWarning } = link;
  return ok({
    link: { ...link, at: from },
    problems: [...problems, ...adjusted].concat(engineWarning ?? []),
  });
}
