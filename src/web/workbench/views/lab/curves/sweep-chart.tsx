/**
 * The sweep experiments, which show how a metric such as recovery time or throughput changes with
 * one setting. `sweep-tabs.ts` lists the sweeps. `SweepExperimentLayout` runs a sweep and passes
 * its `CurvesReport` to the chart or the table. Each point has a simulated value and, where
 * available, a calculated value and the paper's value.
 */
import { useState } from 'react';
import { buildCurvesPicture } from '../../../../../graphics/scene/experiments/curves-picture.ts';
import { describeCurvePointById } from '../../../../../graphics/scene/experiments/curves-text.ts';
import { ViewCanvas } from '../../frame/view-canvas.tsx';
import { nextChartTargetForKey } from '../keyboard-navigation.ts';
import styles from '../lab.module.css';
import { SweepExperimentLayout } from './sweep-layout.tsx';
import type { SweepTab } from './sweep-tabs.ts';

/** Plots a sweep's metric against the setting that it varies. */
export function SweepChart(tab: SweepTab) {
  const [cursor, setCursor] = useState<string | null>(null);
  return (
    <SweepExperimentLayout {...tab}>
      {(report) => (
        <div className={styles['chart']}>
          <ViewCanvas
            label={report ? `${tab.title}: ${report.yLabel}, by ${report.xLabel}` : tab.title}
            hint="Arrow keys move between points."
            readout={report && describeCurvePointById(report, cursor)}
            isReady={() => report !== null}
            onKey={({ key }, { hitTargets }) => {
              const next = nextChartTargetForKey(key, cursor, hitTargets);
              if (next) setCursor(next.id);
              return next !== undefined;
            }}
            onClick={({ id }) => {
              setCursor(id);
              return true;
            }}
            draw={(viewport) => buildCurvesPicture(report, cursor, viewport)}
          />
        </div>
      )}
    </SweepExperimentLayout>
  );
}
