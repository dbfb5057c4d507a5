import { createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import { drawPlot, maxPlotValue, type PlotData } from '../../graphics/scene/deployment/plots.ts';
import { rect } from '../../graphics/scene/drawing/geometry.ts';
import { INCIDENT_NAMES, type IncidentName } from '../../lessons/incidents/names.ts';
import { INCIDENT_SUMMARIES } from '../../lessons/incidents/summaries.ts';
import { thumbnailData } from '../../lessons/questions/incident/thumbnail.ts';
import { questionFragment } from '../../lessons/questions/names.ts';
import type { PageShell } from '../landing/landing-page.ts';
import styles from './incident-list.module.css';
import { buttonClass, createLink, OperationsPage } from './operations-page.ts';
import { SmallPicture } from './small-picture.ts';

/** Three instances on one volume. */
const DRILL_ICON_PATHS = [
  'M10 3h14a8 8 0 0 1 0 16H10a8 8 0 0 1 0-16M86 3h14a8 8 0 0 1 0 16H86a8 8 0 0 1 0-16M17 19v28h24M93 19v28H69M55 19v12',
  'M48 3h14a8 8 0 0 1 0 16H48a8 8 0 0 1 0-16M55 31l14 8v16l-14 8l-14-8V39zM55 40l6 3.5v7l-6 3.5l-6-3.5v-7z',
];

function createPlot(className: string | undefined, data: PlotData): HTMLElement {
  const lengthSeconds =
    data.kind === 'requests' ? data.seconds.length : (data.lines[0]?.values.length ?? 1);
  const scale = { lengthSeconds, maxValue: maxPlotValue(data) };
  return new SmallPicture(className, (pen, { widthPx, heightPx }) =>
    drawPlot(pen, data, rect(0, 2, widthPx, heightPx - 4), scale),
  ).root;
}

function createRow(name: IncidentName): HTMLElement {
  const { title, symptom } = INCIDENT_SUMMARIES[name];
  const link = createLink(
    undefined,
    questionFragment(name),
    createPlot(styles['thumbnail'], thumbnailData(name)),
    createElement(
      'div',
      undefined,
      createElement('h3', undefined, title),
      createElement('p', undefined, symptom),
    ),
    createIcon('next'),
  );
  return createElement('li', undefined, link);
}

function createKey(): HTMLElement {
  const entries = (['succeeded', 'failed', 'hanging'] as const).map((outcome) => {
    const seconds = [{ succeeded: 0, failed: 0, hanging: 0, [outcome]: 1 }];
    const swatch = createPlot(styles['swatch'], { kind: 'requests', seconds });
    return createElement('li', undefined, swatch, outcome);
  });
  const key = createElement('ul', styles['key'], ...entries);
  key.ariaHidden = 'true';
  return key;
}

/** Lists the incidents by their symptoms, and links to the failover drill. */
export class IncidentListPage extends OperationsPage {
  readonly says = 'What’s wrong with your cluster?';

  constructor(shell: PageShell) {
    super(shell, styles['list'], true);
    const headline = createElement('h2', undefined, this.says);
    headline.id = 'headline';
    shell.stage.append(
      headline,
      createElement(
        'p',
        undefined,
        'Pick a symptom, check the evidence, and try a fix on a simulated Aurora cluster.',
      ),
      createElement('ol', styles['incidents'], ...INCIDENT_NAMES.map(createRow)),
      createKey(),
      createElement(
        'div',
        styles['drill'],
        createSvg('0 0 110 66', ...DRILL_ICON_PATHS),
        createElement(
          'div',
          undefined,
          createElement('h3', undefined, 'How would your cluster handle a failover?'),
          createElement(
            'p',
            undefined,
            'Paste the output of two AWS CLI commands. Nothing leaves your browser.',
          ),
        ),
        createLink(
          buttonClass('filled'),
          questionFragment('drill'),
          'Drill your own cluster',
          createIcon('next'),
        ),
      ),
    );
    this.footer.remove();
  }
}
