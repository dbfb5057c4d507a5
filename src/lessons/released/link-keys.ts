/** Translates the view settings in an earlier release's link. `restore.ts` translates its lesson. */

import type { Opened } from '../../analysis/cluster/options.ts';
import type { LinkContent, LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../../scenario/six-copies-run.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { QuestionOpening } from '../kit/question.ts';

/** Keys to set, or to remove with `undefined`. `notice` names a choice that no screen has any more. */
interface Translation {
  readonly keys: Readonly<Record<string, LinkUiSettings[string] | undefined>>;
  readonly notice?: string | false;
}

/** The charts of “All charts” whose subject Metrics' tracks show. */
const CHARTS_WITH_TRACKS: readonly unknown[] = ['all', 'latency', 'lag'];

const TRANSLATIONS: readonly ((ui: LinkUiSettings, run: Run) => Translation | false)[] = [
  // Fleet (“Larger volumes”), up to 1.7. Its camera does not fit Cluster, and it ignored `open`.
  ({ view, fleet }) =>
    view === 'fleet' && {
      keys: { view: undefined, cam: undefined, open: undefined },
      notice:
        fleet !== undefined &&
        '“Larger volumes” has been removed, so this link shows its run at the simulated size.',
    },
  // “All charts”, up to 1.7. The tracks always cover the whole run.
  ({ view, chart, range = 'all' }) =>
    view === 'metrics' &&
    chart !== undefined && {
      keys: {},
      notice:
        (!CHARTS_WITH_TRACKS.includes(chart) || range !== 'all') &&
        '“All charts” has been removed, so this link shows the whole run as tracks.',
    },
  // Both screens kept their choices while another view was open.
  () => ({ keys: { fleet: undefined, chart: undefined, range: undefined } }),
  // Present was “Lecture hall”, up to 1.7.
  ({ hall }) => hall !== undefined && { keys: { hall: undefined, present: hall } },
  // A puzzle's hints had their own key.
  ({ hints, set }) =>
    typeof hints === 'number' && { keys: { hints: undefined, set: set ?? `${hints}` } },
  // During a restart, release 1.0 stored its fast-forward rate, which the user did not choose.
  ({ rate }, { scenario }) =>
    rate === 25_000 && scenario.config.engine <= 8 && { keys: { rate: SANDBOX_SIM_US_PER_SECOND } },
  // Release 1.2 wrote `o` for a statement that was typed in “Try your own”.
  ({ step }) => typeof step === 'string' && { keys: { step: step.replace(/o(?=\d)/g, 's') } },
];

/** Returns a link's settings in today's form. Those of today's links are unchanged. */
export function restoreLinkKeys(stored: LinkUiSettings, run: Run) {
  const translations = TRANSLATIONS.flatMap((translate) => translate(stored, run) || []);
  const merged: Translation['keys'] = Object.assign(
    { ...stored },
    ...translations.map(({ keys }) => keys),
  );
  const entries = Object.entries(merged).filter(([, value]) => value !== undefined);
  return {
    ui: Object.fromEntries(entries) as LinkUiSettings,
    notice: translations.find(({ notice }) => notice)?.notice || undefined,
  };
}

/**
 * Translates a link's `zoom`, which takes the run's cluster. Earlier releases also zoomed in on a
 * segment (`segment:0/a`) or one of its pages (`page:0/a:7`), which its opened storage node now shows.
 */
export function restoreZoom(
  zoom: string,
  { groups }: ClusterView,
): { zoom: string; opened?: Opened } {
  const page = Number(/\d+$/.exec(zoom)?.[0]);
  for (const { id, group, host } of groups.flatMap(({ segments }) => segments)) {
    if (zoom === `segment:${id}`) return { zoom: `group:${group}`, opened: { id: host } };
    if (zoom === `page:${id}:${page}`)
      return { zoom: `group:${group}`, opened: { id: host, page } };
  }
  return { zoom };
}

/** True for an earlier release's link to the start of a chapter's step, which has none of the guide's keys. */
export const isFormerStepStart = (
  { run, at, ui }: Pick<LinkContent, 'run' | 'at' | 'ui'>,
  opening: QuestionOpening,
): boolean =>
  !['choice', 'leadIn', 'inspected'].some((key) => key in ui) &&
  run.interventions.length === opening.run.interventions.length &&
  at?.timeUs === opening.at.timeUs;
