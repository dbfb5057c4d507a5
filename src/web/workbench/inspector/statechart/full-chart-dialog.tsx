import { Minus, Plus, Scan } from 'lucide-react';
import { useEffect, useEffectEvent, useState } from 'react';
import { flushSync } from 'react-dom';
import { listenForZoomSteps, type ZoomStep } from '../../../../graphics/render/zoom-gestures.ts';
import { IconButton } from '../../../kit/button.tsx';
import { Dialog } from '../../../kit/dialog.tsx';
import { useAppState, useClusterView } from '../../../kit/hooks/page.ts';
import { entityDetails } from '../facts/entity-details.ts';
import styles from './chart-tab.module.css';
import type { ChartTabProps } from './chart-tab.tsx';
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
  const name = entityDetails(view, selection)?.name ?? selection.id;
  return <FullChartContent selection={selection} name={name} />;
}

function FullChartContent({ selection, name }: ChartTabProps) {
  const { chart, last } = useActorChart(selection);
  const [zoom, setZoom] = useState(1);
  const [pane, setPane] = useState<HTMLDivElement | null>(null);
  const zoomBy = (factor: number): void =>
    setZoom((old) => Math.min(MAX_ZOOM, Math.max(MIN_ZOOM, old * factor)));
  usePaneGestures(pane, zoomBy);
  const fit = (): void => {
    const drawing = pane?.querySelector('[role=tree]');
    if (!pane || !drawing) return;
    const { width, height } = drawing.getBoundingClientRect();
    const { clientWidth, clientHeight } = pane;
    zoomBy(Math.min((clientWidth - 32) / width, (clientHeight - 80) / height));
  };
  return (
    <Dialog wide title={`Statechart of ${name}: ${chart.chart.id}`}>
      <div className={styles['tools']} role="group" aria-label="Zoom">
        <IconButton
          label="Zoom out"
          data-counts-presses
          icon={Minus}
          kind="plain"
          onClick={() => zoomBy(1 / ZOOM_STEP)}
        />
        <IconButton
          label="Zoom in"
          data-counts-presses
          icon={Plus}
          kind="plain"
          onClick={() => zoomBy(ZOOM_STEP)}
        />
        <IconButton label="Zoom to fit" icon={Scan} kind="plain" onClick={fit} />
        <span className={styles['percent']}>{Math.round(zoom * 100)}%</span>
        <ul className={styles['legend']} aria-label="Legend">
          <li data-is="active">current state</li>
          <li data-is="taken">last transition</li>
          <li data-is="initial">initial state</li>
        </ul>
      </div>
      <div ref={setPane} className={styles['pane']}>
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

/** Zooms the chart around the pointer, and scrolls its pane when the mouse drags it. */
function usePaneGestures(pane: HTMLElement | null, zoomBy: (factor: number) => void): void {
  const onStep = useEffectEvent(({ factor, from, to }: ZoomStep): void => {
    const drawing = pane?.querySelector('[role=tree]');
    if (!pane || !drawing) return;
    const { x, y } = pane.getBoundingClientRect();
    const before = drawing.getBoundingClientRect();
    flushSync(() => zoomBy(factor));
    const after = drawing.getBoundingClientRect();
    const scale = after.width / before.width;
    pane.scrollBy(
      after.x + (x + from.x - before.x) * scale - (x + to.x),
      after.y + (y + from.y - before.y) * scale - (y + to.y),
    );
  });
  useEffect(() => {
    if (!pane) return;
    // One finger and the pane's scroll bars scroll natively.
    const canDrag = ({ type, target }: Event): boolean => type === 'mousedown' && target !== pane;
    return listenForZoomSteps(pane, (step) => onStep(step), canDrag);
  }, [pane]);
}
