/**
 * The Statechart tab draws the XState machine that implements the selected actor, with its active
 * states highlighted.
 *
 * `use-chart.ts` reads the actor's state and last event, `diagram.tsx` renders the states and
 * transitions, and `accepted-events.tsx` lists the events that the actor accepts.
 * `full-chart-dialog.tsx` shows the complete chart.
 */
import { Maximize2 } from 'lucide-react';
import { useRef } from 'react';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { Button } from '../../../kit/button.tsx';
import { usePage } from '../../../kit/hooks/page.ts';
import { useElementSize } from '../../../kit/hooks/use-element-size.ts';
import { AcceptedEvents } from './accepted-events.tsx';
import styles from './chart-tab.module.css';
import { ChartDiagram } from './diagram.tsx';
import { activePathsByRegion, describeLastEvent } from './state-text.ts';
import { useActorChart } from './use-chart.ts';

interface ChartTabProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
  readonly name: string;
}

/** Shows the selection's statechart, its last event and the events that it accepts. */
export function ChartTab({ view, selection, name }: ChartTabProps) {
  const { store, player } = usePage();
  const container = useRef<HTMLDivElement>(null);
  const size = useElementSize(container);
  const { chart, last } = useActorChart(selection);
  const taken = last?.transition ?? null;
  return (
    <div className={styles['tab']}>
      <div ref={container} className={styles['viewport']}>
        <StatePaths paths={activePathsByRegion(chart)} />
        <ChartDiagram
          chart={chart}
          detail="here"
          label={`Statechart of ${name}`}
          minWidthPx={size?.width ?? 0}
          taken={taken}
        />
      </div>
      <p className={styles['last']} data-moved={taken !== null || undefined}>
        <span>Last event</span>
        {last ? describeLastEvent(last, player.writerAt(player.position())) : 'none recently'}
      </p>
      <AcceptedEvents
        view={view}
        selection={selection}
        chart={chart}
        lastEvent={last?.simEvent.envelope.type ?? null}
      />
      <Button
        icon={Maximize2}
        aria-haspopup="dialog"
        className={styles['expand']}
        onClick={() => store.getState().openDialog('chart')}
      >
        Full statechart
      </Button>
    </div>
  );
}

/** Shows the active state path of each parallel region, such as `up › speed › normal`. */
function StatePaths({ paths }: { readonly paths: readonly (readonly string[])[] }) {
  return (
    <div className={styles['paths']}>
      {paths.map((path) => (
        <ol key={path.join(' ')} aria-label="Current state">
          {path.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
      ))}
    </div>
  );
}
