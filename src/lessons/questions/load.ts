import type { StopName } from './names.ts';
import type { Question } from './question.ts';

export { outcomeOf } from './outcome.ts';

/** Each is loaded when it is asked for, or a moment before. */
const LOADED: Partial<Record<StopName, () => Promise<Question>>> = {
  reader: async () => (await import('./reader/reader.ts')).reader,
  own: async () => (await import('./own/own.ts')).sandboxQuestion,
  write: async () => (await import('./write/write.ts')).write,
  page: async () => (await import('./page/page.ts')).page,
  writer: async () => (await import('./writer/writer.ts')).writer,
  zone: async () => (await import('./zone/zone.ts')).zone,
  odds: async () => (await import('./odds/odds.ts')).odds,
  growth: async () => (await import('./growth/growth.ts')).growth,
  row: async () => (await import('./row/row.ts')).row,
  mysql: async () => (await import('./mysql/mysql.ts')).mysql,
  three: async () => (await import('./three/three.ts')).three,
  repair: async () => (await import('./repair/repair.ts')).repair,
};

/** The question of this name; null for what is drawn elsewhere. */
export const loadQuestion = async (name: StopName): Promise<Question | null> =>
  (await LOADED[name]?.()) ?? null;
