import { isSandboxScreen } from '../../app/store/navigation/screen.ts';
import type { ShellServices } from './services.ts';

export function headlineOnScreen({
  store,
  questions,
  viewExports,
  landingPage,
}: ShellServices): string {
  const { screen, course } = store.getState();
  // The course is a dialog, which announces its own name.
  if (course !== null) return '';
  if (isSandboxScreen(screen) && !questions.question) return landingPage().says;
  return viewExports.overrides?.caption() ?? questions.guide.step().caption?.headline ?? '';
}
