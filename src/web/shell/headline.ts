import { isSandboxScreen } from '../../app/store/navigation/screen.ts';
import type { PageServices } from '../kit/hooks/page.ts';

export function headlineOnScreen({ store, questions, viewExports, sandbox }: PageServices): string {
  const { screen, course } = store.getState();
  // The course is a dialog, which announces its own name.
  if (course !== null) return '';
  if (isSandboxScreen(screen) && !questions.question) return sandbox.says;
  return viewExports.overrides?.caption() ?? questions.guide.step().caption?.headline ?? '';
}
