import { failoverModelAt } from '../../../analysis/failover/model-at.ts';
import { createFailoverRenderer } from '../../../graphics/scene/failover/failover-renderer.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { Question, QuestionMoment } from '../../kit/question.ts';
import { chosenRun } from './load.ts';
import { recordingsAt } from './recordings.ts';
import { planOf } from './run.ts';

/** Another load shows the end of its burst. The open run stays on screen while that is being simulated. */
function modelAt(moment: QuestionMoment, shownUs: Micros) {
  const run = chosenRun(moment);
  const burst = run !== moment.run && recordingsAt(moment, run);
  return burst
    ? failoverModelAt(burst, planOf(run).crashUs - 1)
    : failoverModelAt(recordingsAt(moment, moment.run), shownUs);
}

export const createRenderer: Question['createRenderer'] = (measure) => {
  const render = createFailoverRenderer(measure);
  return (moment, viewport, display) => render(modelAt(moment, display.shownUs), viewport, display);
};
