/** A chapter's step or a puzzle. It may show one of the workbench's views in place of the cluster picture. */
import { shownViewOf } from '../../app/questions/shown-view.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { QuestionScreen } from '../questions/question-screen.tsx';

const ViewContent = lazyComponent(
  async () => (await import('../workbench/views/view.tsx')).ViewContent,
);

export function ChapterScreen() {
  const { questions } = usePage();
  const screen = useAppState((state) => state.screen);
  const tab = shownViewOf(screen, questions.question);
  return <QuestionScreen view={tab && <ViewContent tab={tab} />} />;
}
