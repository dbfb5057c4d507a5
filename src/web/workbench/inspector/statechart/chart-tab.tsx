/**
 * The Statechart tab draws the XState machine that implements the selected actor, with its active
 * states highlighted.
 *
 * `use-chart.ts` reads the actor's state and last event, `diagram.tsx` renders the states and
 * transitions, and `full-chart-dialog.tsx` shows the complete chart.
 */
import { Maximize2 } from 'lucide-react';
import { useRef } from 'react';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import { Button } from '../../../kit/button.tsx';
import { usePage } from '../../../kit/hooks/page.ts';
import { useElementSize } from '../../../kit/hooks/use-element-size.ts';
import styles from './chart-tab.module.css';
import { ChartDiagram } from './diagram.tsx';
import { describeAcceptedEvents, describeLastEvent } from './state-text.ts';
import { useActorChart } from './use-chart.ts';

export interface ChartTabProps {
  readonly selection: EntityRef;
  readonly name: string;
}

export function ChartTab({ selection, name }: ChartTabProps) {
  const { store, player } = usePage();
  const container = useRef<HTMLDivElement>(null);
  const size = useElementSize(container);
  const { chart, last } = useActorChart(selection);
  const taken = last?.transition ?? null;
  return (
    <div className={styles['tab']}>
      <div ref={container} className={styles['viewport']}>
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
      <p className={styles['last']}>
        <span>Accepted events</span>
        {describeAcceptedEvents(chart)}
      </p>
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
