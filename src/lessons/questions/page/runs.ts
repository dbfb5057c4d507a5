import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import { writeWordAct } from '../../stepping/word-acts.ts';
import { actAt, createWordRun, ORDER_ID, wordFor } from '../main-path/word-run.ts';
import type { Question, QuestionOpening } from '../question.ts';

const START = { at: { timeUs: 45_000, n: 0 }, rateUs: 300 };

/** Three rows have changed on a page that the replica has not cached. The last is the reader's. */
export const opening: Question['opening'] = (run, word) => {
  const writes = [
    actAt(10_000, writeWordAct(ORDER_ID - 20, 'vase', 'W')),
    actAt(20_000, writeWordAct(ORDER_ID - 10, 'lamp', 'W')),
    actAt(30_000, writeWordAct(ORDER_ID, wordFor(run, word), 'W')),
  ];
  return { ...START, run: createWordRun({}, writes) };
};

export function releasedOpening(): QuestionOpening {
  const { config } = SIX_COPIES_PRESET;
  const workload = { ...config.workload, skewPermille: 0 };
  const scenario = { ...SIX_COPIES_PRESET, config: { ...config, workload } };
  return { ...START, run: { scenario, seed: 340, interventions: [] } };
}
