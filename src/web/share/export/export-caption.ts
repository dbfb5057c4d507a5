import { appliedActions } from '../../../analysis/account/actions/list-actions.ts';
import { VIEW_TABS, type ViewTab } from '../../../app/store/views.ts';
import { capitalize, formatCount } from '../../../text/format.ts';
import { formatClockTime } from '../../../text/time.ts';
import type { PageServices } from '../../kit/hooks/page.ts';

type CaptionSource = Pick<PageServices, 'player' | 'links' | 'viewExports'>;

/** What accompanies the current view in an exported image. */
interface ExportCaption {
  readonly tab: ViewTab;
  /** A short name for the image, as its alternative text. */
  readonly label: string;
  readonly title: string;
  /** A sentence that explains the view. */
  readonly caption: string;
  /** The details needed to reproduce the image: the time, scenario, seed and number of actions. */
  readonly facts: readonly string[];
  /** The facts as prose, if they are not all phrases that commas can join. */
  readonly factsText?: string;
}

export function currentExportCaption({ player, links, viewExports }: CaptionSource): ExportCaption {
  const { screen } = links.currentRoute();
  // Steps show the cluster, whichever view they cover.
  const tab = screen.kind === 'workbench' && !viewExports.overrides ? screen.view : 'cluster';
  if (screen.kind === 'log') {
    const title = 'A redo log on six storage nodes';
    const caption = viewExports.overrides?.caption() ?? '';
    return { tab, label: title, title, caption, facts: ['An edited log'] };
  }
  const { title: viewTitle = '', description } = VIEW_TABS.find(({ id }) => id === tab) ?? {};
  const { scenario, seed, leftOut } = player.run();
  const timeLabel = formatClockTime(player.position().timeUs);
  const verdict = viewExports.verdict?.();
  const scenarioLabel = `scenario “${scenario.title}”`;
  return {
    tab,
    label: `${viewTitle} view, ${timeLabel}`,
    caption:
      verdict?.summary ??
      viewExports.overrides?.caption() ??
      description ??
      viewExports.headline() ??
      '',
    title: `${scenario.title}: ${viewTitle}`,
    ...(verdict && { factsText: `${verdict.note} ${capitalize(scenarioLabel)}.` }),
    facts: verdict
      ? [verdict.note, scenarioLabel]
      : [
          `${timeLabel}, simulated`,
          scenarioLabel,
          `seed ${seed}`,
          formatCount(appliedActions(player.run()).length, 'action'),
          ...(leftOut ? ['one more left out'] : []),
        ],
  };
}
