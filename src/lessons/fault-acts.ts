/** The faults that chapters, puzzles and questions apply to several machines at once. */
import type { Act } from '../sim/aurora/intervention.ts';
import { partitionAct } from '../sim/aurora/script-builders.ts';

type Ids = readonly string[];

export const crashActs = (targets: Ids): readonly Act[] =>
  targets.map((target) => ({ op: 'crash', target }));

export const restartActs = (targets: Ids): readonly Act[] =>
  targets.map((target) => ({ op: 'restore', target }));

export const slowDownActs = (...targets: Ids): readonly Act[] =>
  targets.map((target) => ({ op: 'slow', target, on: true }));

export const dropNextMessageTo = (...targets: Ids): readonly Act[] =>
  targets.map((target) => ({ op: 'drop-next', target }));

/** Cuts the links between two sides in both directions, or heals them if `on` is false. */
export const partitionActs = (sideA: Ids, sideB: Ids, on = true): readonly Act[] => [
  partitionAct(sideA, sideB, on),
  partitionAct(sideB, sideA, on),
];
