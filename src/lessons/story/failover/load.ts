/** The slider for the load. It changes only the picture, until the crash opens the chosen run. */
import type { Run } from '../../../scenario/run.ts';
import { formatNumber } from '../../../text/format.ts';
import type { QuestionInput, QuestionMoment } from '../../kit/question.ts';
import { PLANS, runsByLoad } from './run.ts';

export const LOAD_SLIDER = { key: 'load', values: PLANS.map(({ perSecond }) => perSecond) };

export const chosenRun = ({ run, sliderSteps: [step = -1] }: QuestionMoment): Run =>
  runsByLoad(run)[step] ?? run;

export const loadInput = (moment: QuestionMoment): QuestionInput => ({
  kind: 'slider',
  label: 'Load',
  steps: LOAD_SLIDER.values.map((perSecond) => `${formatNumber(perSecond)} writes per second`),
  selectedIndex: runsByLoad(moment.run).indexOf(chosenRun(moment)),
});
