import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import type { Question } from '../../kit/question.ts';
import { actAt, createWordRun, ORDER_ID, wordFor } from '../../story/word-run.ts';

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
