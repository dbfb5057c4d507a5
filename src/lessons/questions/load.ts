import type { QuestionScreenName } from './names.ts';
import type { Question } from './question.ts';

export { pauseConditionForAct } from './outcome.ts';

/** Each question is imported on demand, when it is opened or prefetched. */
const QUESTION_LOADERS: Partial<Record<QuestionScreenName, () => Promise<Question>>> = {
  reader: async () => (await import('./reader/reader.ts')).replicaLagQuestion,
  own: async () => (await import('./own/own.ts')).sandboxQuestion,
  write: async () => (await import('./write/write.ts')).writePathQuestion,
  page: async () => (await import('./page/page.ts')).pageQuestion,
  writer: async () => (await import('./writer/writer.ts')).writerCrashQuestion,
  zone: async () => (await import('./zone/zone.ts')).zoneFailureQuestion,
  odds: async () => (await import('./odds/odds.ts')).oddsQuestion,
  growth: async () => (await import('./growth/growth.ts')).growthQuestion,
  row: async () => (await import('./row/row.ts')).rowLocationQuestion,
  mysql: async () => (await import('./mysql/mysql.ts')).mysqlQuestion,
  three: async () => (await import('./three/three.ts')).quorumOfThreeQuestion,
  repair: async () => (await import('./repair/repair.ts')).segmentRepairQuestion,
};

/**
 * Loads the question called `name`. Returns null for screens that are implemented elsewhere
 * (`copies` and `answers`).
 */
export const loadQuestion = async (name: QuestionScreenName): Promise<Question | null> =>
  (await QUESTION_LOADERS[name]?.()) ?? null;
