import { isSandboxScreen } from '../../app/store/navigation/screen.ts';
import type { ShellServices } from './services.ts';

export function headlineOnScreen({
  store,
  questions,
  viewExports,
  sandboxPage,
}: ShellServices): string {
  const { screen, course } = store.getState();
  // The course is a dialog, which announces its own name.
  if (course !== null) return '';
  if (isSandboxScreen(screen) && !questions.question) return sandboxPage().says;
  return viewExports.overrides?.caption() ?? questions.guide.step().caption?.headline ?? '';
}
