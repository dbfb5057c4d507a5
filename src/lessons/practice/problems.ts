import type { PracticeName } from '../questions/names.ts';
import { createPageProblem } from './page.ts';
import type { Problem } from './problem.ts';
import { createQuorumProblem } from './quorum.ts';
import { createRecoveryProblem } from './recovery.ts';
import { createVdlProblem } from './vdl.ts';

const GENERATORS: Readonly<Record<PracticeName, (seed: number) => Problem>> = {
  'practice-quorum': createQuorumProblem,
  'practice-vdl': createVdlProblem,
  'practice-page': createPageProblem,
  'practice-recovery': createRecoveryProblem,
};

export const createProblem = (name: PracticeName, seed: number): Problem => GENERATORS[name](seed);
