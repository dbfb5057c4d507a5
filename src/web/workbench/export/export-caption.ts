import { VIEW_TABS, type ViewTab } from '../../../app/store/views.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { formatCount } from '../../../text/format.ts';
import type { PageServices } from '../hooks/page.ts';

interface ExportCaption {
  readonly tab: ViewTab;
  /** What the view is called. */
  readonly viewTitle: string;
  readonly timeLabel: string;
  readonly title: string;
  /** How to read the view. */
  readonly caption: string;
  /** Moment, scenario, seed, interventions: what it takes to come here again. */
  readonly facts: readonly string[];
}

/** What goes with the present moment wherever it is taken to: into a picture, onto paper. */
export function currentExportCaption({
  player,
  store,
  viewExports,
}: Pick<PageServices, 'player' | 'store' | 'viewExports'>): ExportCaption {
  const state = store.getState();
  const tab = state.isLanding ? 'cluster' : state.tab;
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
