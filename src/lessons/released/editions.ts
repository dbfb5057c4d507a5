/**
 * Links from release 1.0 and earlier hold runs without the reader's row. They open the edition of the
 * question that they were made in, whose folder here has only what differs from today's.
 */
import type { Question } from '../kit/question.ts';
import type { LessonName } from '../names.ts';

const WITH_EDITION: readonly LessonName[] = ['page', 'quorum', 'reader', 'row', 'writer'];

export async function withEarlierEdition(
  name: LessonName,
  loading: Promise<Question>,
): Promise<Question> {
  if (!WITH_EDITION.includes(name)) return loading;
  const folder: Promise<{ readonly edition: Partial<Question> }> = import(`./${name}/edition.ts`);
  const [question, { edition }, { isWordRun }] = await Promise.all([
    loading,
    folder,
    import('../story/word-run.ts'),
  ]);
  const { wordIn: _, ...earlier } = { ...question, ...edition };
  return { ...question, editionFor: (run) => (isWordRun(run) ? undefined : earlier) };
}
