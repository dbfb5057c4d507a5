import type { FailoverRecordings, SizeTrial } from '../../../analysis/failover/model.ts';
import { failoverModelAt } from '../../../analysis/failover/model-at.ts';
import { createFailoverRenderer } from '../../../graphics/scene/failover/failover-renderer.ts';
import { LOG_SIZES_MB } from '../../../scenario/compare/burst.ts';
import { memoize } from '../../../sim/engine/memoize.ts';
import { BYTES_PER_MB, DEFAULT_LOG_MB } from '../../../sim/mysql/config.ts';
import type { Question, QuestionMoment } from '../../kit/question.ts';
import { isChoosing, triedSizesMb } from './log-sizes.ts';
import { recordingsAt } from './recordings.ts';
import { logMbOf } from './run.ts';

const shownAt = memoize((moment: QuestionMoment): FailoverRecordings => {
  const { aurora, mysql } = recordingsAt(moment);
  if (!isChoosing(moment)) return { aurora, mysql: mysql.get(logMbOf(moment.run)) ?? null };
  const idleResult = mysql.get('idle')?.result ?? null;
  const trials: readonly SizeTrial[] = [
    { logBytes: DEFAULT_LOG_MB * BYTES_PER_MB, isIdle: true, result: idleResult },
    ...LOG_SIZES_MB.map((mb) => ({
      logBytes: mb * BYTES_PER_MB,
      result: triedSizesMb(moment).includes(mb) ? (mysql.get(mb)?.result ?? null) : null,
    })),
  ];
  // The previous size stays on screen while a new one is being simulated.
  const shown = triedSizesMb(moment).flatMap((mb) => mysql.get(mb) ?? []);
  return { aurora, mysql: shown.at(-1) ?? null, trials };
});

export const createRenderer: Question['createRenderer'] = (measure) => {
  const render = createFailoverRenderer(measure);
  return (moment, viewport, display) =>
    render(failoverModelAt(shownAt(moment), display.shownUs), viewport, display);
};
