import { Minus, Plus, Scan } from 'lucide-react';
import { type PointerEvent, useRef, useState } from 'react';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { IconButton } from '../../../kit/button.tsx';
import { Dialog } from '../../../kit/dialog.tsx';
import { useAppState, useClusterView } from '../../../kit/hooks/page.ts';
import { entityDetails } from '../facts/entity-details.ts';
import styles from './chart-tab.module.css';
import { ChartDiagram } from './diagram.tsx';
import { useActorChart } from './use-chart.ts';

const ZOOM_STEP = 1.25;
const MAX_ZOOM = 2.5;
const MIN_ZOOM = 0.3;

/** Shows every state and transition of the selection's statechart, with pan and zoom. */
export function FullChartDialog() {
  const view = useClusterView();
  const selection = useAppState((state) => state.selection);
  if (!view || !selection) return null;
  return <FullChartContent view={view} selection={selection} />;
}

function FullChartContent({
  view,
  selection,
}: {
  readonly view: ClusterView;
  readonly selection: EntityRef;
}) {
  const { chart, last } = useActorChart(selection);
  const [zoom, setZoom] = useState(1);
  const pane = useRef<HTMLDivElement>(null);
  const drag = useDragToScroll(pane);
  const name = entityDetails(view, selection)?.name ?? selection.id;
  const zoomBy = (factor: number): void =>
    setZoom((old) => Math.min(MAX_ZOOM, Math.max(MIN_ZOOM, old * factor)));
  const fit = (): void => {
    const drawing = pane.current?.querySelector('[role=tree]');
    if (!pane.current || !drawing) return;
    const { width, height } = drawing.getBoundingClientRect();
    const { clientWidth, clientHeight } = pane.current;
    setZoom((old) => {
      const k = Math.min((clientWidth - 32) / (width / old), (clientHeight - 80) / (height / old));
      return Math.min(MAX_ZOOM, Math.max(MIN_ZOOM, k));
    });
  };
  return (
    <Dialog wide title={`Statechart of ${name}: ${chart.chart.id}`}>
      <div className={styles['tools']} role="group" aria-label="Zoom">
        <IconButton
          label="Zoom out"
          icon={Minus}
          kind="plain"
          onClick={() => zoomBy(1 / ZOOM_STEP)}
        />
        <IconButton label="Zoom in" icon={Plus} kind="plain" onClick={() => zoomBy(ZOOM_STEP)} />
        <IconButton label="Zoom to fit" icon={Scan} kind="plain" onClick={fit} />
        <span className={styles['percent']}>{Math.round(zoom * 100)}%</span>
        <ul className={styles['legend']} aria-label="Legend">
          <li data-is="active">current state</li>
          <li data-is="taken">last transition</li>
          <li data-is="initial">initial state</li>
        </ul>
      </div>
      <div ref={pane} className={styles['pane']} {...drag}>
        <div style={{ zoom }} className={styles['content']}>
          <ChartDiagram
            chart={chart}
            detail="whole"
            label={`Full statechart of ${name}`}
            taken={last?.transition ?? null}
          />
        </div>
      </div>
    </Dialog>
  );
}

/** Returns handlers that scroll a pane by dragging with the mouse. Touch input scrolls natively. */
function useDragToScroll(pane: React.RefObject<HTMLDivElement | null>) {
  const from = useRef<{ readonly x: number; readonly y: number } | null>(null);
  return {
    onPointerDown: ({ pointerType, clientX, clientY }: PointerEvent): void => {
      const { current } = pane;
      if (!current || pointerType !== 'mouse') return;
      from.current = { x: clientX + current.scrollLeft, y: clientY + current.scrollTop };
    },
    onPointerMove: ({ buttons, clientX, clientY }: PointerEvent): void => {
      if (!from.current || buttons === 0) return;
      pane.current?.scrollTo(from.current.x - clientX, from.current.y - clientY);
    },
    onPointerUp: (): void => {
      from.current = null;
    },
  };
}
