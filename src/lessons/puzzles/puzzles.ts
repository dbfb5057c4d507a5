import type { Puzzle } from './puzzle.ts';
import { RECOVER_FROM_AZ_PLUS_ONE, STOP_COMMITS, TWO_SLOW_NODES } from './quorum-puzzles.ts';
import {
  CATCH_UP_WITHOUT_WRITER,
  LAGGING_REPLICA,
  TRUNCATE_THREE_RECORDS,
} from './redo-puzzles.ts';

/** All puzzles, in display order. */
export const PUZZLES: readonly Puzzle[] = [
  STOP_COMMITS,
  RECOVER_FROM_AZ_PLUS_ONE,
  LAGGING_REPLICA,
  TRUNCATE_THREE_RECORDS,
  TWO_SLOW_NODES,
  CATCH_UP_WITHOUT_WRITER,
];
