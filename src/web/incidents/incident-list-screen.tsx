import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { rect } from '../../graphics/scene/drawing/geometry.ts';
import { drawPlot, maxPlotValue, type PlotData } from '../../graphics/scene/incidents/plots.ts';
import { thumbnailData } from '../../lessons/adapters/incident/thumbnail.ts';
import { INCIDENT_NAMES } from '../../lessons/incidents/names.ts';
import { INCIDENT_SUMMARIES } from '../../lessons/incidents/summaries.ts';
import { Stage } from '../frame/screen.tsx';
import { Icon } from '../kit/icon.tsx';
import { useScreenExport } from '../screen/use-screen-export.ts';
import styles from './incident-list.module.css';
import { OperationsFrame, PrimaryLink } from './operations-frame.tsx';
import { SmallPicture } from './small-picture.tsx';

const HEADLINE = 'What’s wrong with your cluster?';
const NO_REQUESTS = { succeeded: 0, failed: 0, hanging: 0 };

function Plot({ kind, data }: { readonly kind: 'thumbnail' | 'swatch'; readonly data: PlotData }) {
  const lengthSeconds =
    data.kind === 'requests' ? data.seconds.length : (data.lines[0]?.values.length ?? 1);
  const scale = { lengthSeconds, maxValue: maxPlotValue(data) };
  return (
    <SmallPicture
      className={styles[kind]}
      draw={(pen, size) => drawPlot(pen, data, rect(0, 2, size.widthPx, size.heightPx - 4), scale)}
    />
  );
}

/** Lists the incidents by their symptoms, and links to the failover drill. */
export function IncidentListScreen() {
  useScreenExport(() => ({ says: HEADLINE }));
  return (
    <OperationsFrame place={{ title: 'Incidents' }} className={styles['list']}>
      <Stage data-initial-focus>
        <h2 id="headline" className="page-title">
          {HEADLINE}
        </h2>
        <p className="page-lead">
          Pick a symptom, check the evidence, and try a fix on a simulated Aurora cluster.
        </p>
        <ol className={styles['incidents']}>
          {INCIDENT_NAMES.map((name) => (
            <li key={name}>
              <a href={questionFragment(name)}>
                <Plot kind="thumbnail" data={thumbnailData(name)} />
                <div>
                  <h3>{INCIDENT_SUMMARIES[name].title}</h3>
                  <p>{INCIDENT_SUMMARIES[name].symptom}</p>
                </div>
                <Icon name="next" />
              </a>
            </li>
          ))}
        </ol>
        <ul className={styles['key']} aria-hidden="true">
          {Object.keys(NO_REQUESTS).map((outcome) => (
            <li key={outcome}>
              <Plot
                kind="swatch"
                data={{ kind: 'requests', seconds: [{ ...NO_REQUESTS, [outcome]: 1 }] }}
              />
              {outcome}
            </li>
          ))}
        </ul>
        <div className={styles['drill']}>
          {/* Three instances on one volume. */}
          <svg viewBox="0 0 110 66" aria-hidden="true">
            <path d="M10 3h14a8 8 0 0 1 0 16H10a8 8 0 0 1 0-16M86 3h14a8 8 0 0 1 0 16H86a8 8 0 0 1 0-16M17 19v28h24M93 19v28H69M55 19v12" />
            <path d="M48 3h14a8 8 0 0 1 0 16H48a8 8 0 0 1 0-16M55 31l14 8v16l-14 8l-14-8V39zM55 40l6 3.5v7l-6 3.5l-6-3.5v-7z" />
          </svg>
          <div>
            <h3>How would your cluster handle a failover?</h3>
            <p>Paste the output of two AWS CLI commands. Nothing leaves your browser.</p>
          </div>
          <PrimaryLink href={questionFragment('drill')}>
            Drill your own cluster
            <Icon name="next" />
          </PrimaryLink>
        </div>
      </Stage>
    </OperationsFrame>
  );
}
