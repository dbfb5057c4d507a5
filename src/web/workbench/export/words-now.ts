import { VIEW_TABS, type ViewTab } from '../../../app/store/views.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { formatCount } from '../../../text/format.ts';
import type { PageParts } from '../hooks/page.ts';

interface ExportCaption {
  readonly tab: ViewTab;
  /** What the view is called. */
  readonly view: string;
  readonly moment: string;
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
  showing,
}: Pick<PageParts, 'player' | 'store' | 'showing'>): ExportCaption {
  const state = store.getState();
  const tab = state.isLanding ? 'cluster' : state.tab;
  const { title: view = '', description = '' } = VIEW_TABS.find(({ id }) => id === tab) ?? {};
  const { scenario, seed, interventions } = player.run();
  const moment = formatClockTime(player.position().timeUs);
  const verdict = showing.verdict?.();
  const named = `scenario “${scenario.title}”`;
  return {
    tab,
    view,
    moment,
    caption: verdict?.summary ?? showing.overrides?.caption() ?? description,
    title: `${scenario.title}: ${view}`,
    facts: verdict
      ? [verdict.note, named]
      : [
          `${moment}, simulated`,
          named,
          `seed ${seed}`,
          formatCount(interventions.length, 'action'),
        ],
  };
}
