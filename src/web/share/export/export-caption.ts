import { VIEW_TABS, type ViewTab } from '../../../app/store/views.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { formatCount } from '../../../text/format.ts';
import type { PageServices } from '../../kit/hooks/page.ts';

interface ExportCaption {
  readonly tab: ViewTab;
  readonly viewTitle: string;
  readonly timeLabel: string;
  readonly title: string;
  /** A sentence that explains the view. */
  readonly caption: string;
  /** The details needed to reproduce the image: the time, scenario, seed and number of actions. */
  readonly facts: readonly string[];
}

/**
 * Returns the title, caption and details that accompany the current view in an exported image or a
 * printout.
 */
export function currentExportCaption({
  player,
  store,
  viewExports,
}: Pick<PageServices, 'player' | 'store' | 'viewExports'>): ExportCaption {
  const state = store.getState();
  const tab = state.isSimpleView ? 'cluster' : state.tab;
  const { title: viewTitle = '', description = '' } = VIEW_TABS.find(({ id }) => id === tab) ?? {};
  const { scenario, seed, interventions } = player.run();
  const timeLabel = formatClockTime(player.position().timeUs);
  const verdict = viewExports.verdict?.();
  const scenarioLabel = `scenario “${scenario.title}”`;
  return {
    tab,
    viewTitle,
    timeLabel,
    caption: verdict?.summary ?? viewExports.overrides?.caption() ?? description,
    title: `${scenario.title}: ${viewTitle}`,
    facts: verdict
      ? [verdict.note, scenarioLabel]
      : [
          `${timeLabel}, simulated`,
          scenarioLabel,
          `seed ${seed}`,
          formatCount(interventions.length, 'action'),
        ],
  };
}
