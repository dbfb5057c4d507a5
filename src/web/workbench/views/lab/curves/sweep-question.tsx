import { useState } from 'react';
import { buildCurvesPicture } from '../../../../../graphics/scene/experiments/curves-picture.ts';
import { describeCurvePointById } from '../../../../../graphics/scene/experiments/curves-words.ts';
import { ViewPicture } from '../../frame/view-picture.tsx';
import styles from '../lab.module.css';
import { nextChartTargetForKey } from '../next-spot.ts';
import { SweepFrame } from './sweep-frame.tsx';
import type { SweepTab } from './sweep-sheets.ts';

/** How a figure changes with one setting, as a chart. */
export function SweepQuestion(tab: SweepTab) {
  const [cursor, setCursor] = useState<string | null>(null);
  return (
    <SweepFrame {...tab}>
      {(report) => (
        <div className={styles['room']}>
          <ViewPicture
            label={report ? `${tab.title}: ${report.yLabel}, by ${report.xLabel}` : tab.title}
            hint="Arrow keys move between points."
            reading={report && describeCurvePointById(report, cursor)}
            isReady={() => report !== null}
            onKey={({ key }, { hitTargets }) => {
              const next = nextChartTargetForKey(key, cursor, hitTargets);
              if (next) setCursor(next.id);
              return next !== undefined;
            }}
            onPress={({ id }) => {
              setCursor(id);
              return true;
            }}
            draw={(viewport) => buildCurvesPicture(report, cursor, viewport)}
          />
        </div>
      )}
    </SweepFrame>
  );
}
