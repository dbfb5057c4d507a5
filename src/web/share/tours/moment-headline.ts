/** A tour stores only a moment's link, so the editor opens the link offscreen to find its headline. */
import type { AppServices } from '../../../app/app.ts';
import { loadDetails } from '../../../app/sandbox/details/load-details.ts';
import { displayOptionsOf } from '../../../app/sandbox/display-options.ts';
import { captionInView } from '../../../app/sandbox/page-tools.ts';
import { SandboxPresenter } from '../../../app/sandbox/sandbox-presenter.ts';
import { isSandboxScreen } from '../../../app/store/navigation/screen.ts';
import { COURSE_TITLE } from '../../../lessons/course/outline.ts';
import { isOperationsScreen } from '../../../lessons/names.ts';
import { practiceContent } from '../../practice/practice-content.ts';
import { shownStep } from '../../questions/steps/shown-step.ts';
import { openOffscreen } from './offscreen-app.ts';

/** Returns the sandbox's headline, with or without the tools. */
export function sandboxHeadline({ playing, store }: AppServices): string {
  const { hidesTools, tab } = store.getState();
  const { group, opened } = displayOptionsOf(store.getState());
  const presenter = new SandboxPresenter(playing);
  presenter.setOptions({ group, hasTools: !hidesTools });
  presenter.opened.show(opened);
  const screen = presenter.screen();
  return (hidesTools || screen.steps ? screen.caption : captionInView(screen, tab)).headline;
}

/** Resolves to '' for a list or a form, whose name says enough. */
export async function findMomentHeadline(link: string, signal: AbortSignal): Promise<string> {
  await loadDetails();
  signal.throwIfAborted();
  const { app, settle } = await openOffscreen(link, signal);
  const { screen, lesson, course } = app.store.getState();
  const [attempt, log] = [app.practice.current(), app.lessons.log.editor()];
  if (course !== null) return COURSE_TITLE;
  if (attempt) return practiceContent(attempt).headline;
  if (log) {
    const { logContent } = await import('../../../lessons/edited-log/log-content.ts');
    return logContent(log.state()).caption.headline;
  }
  if (!app.questions.question) return isSandboxScreen(screen) ? sandboxHeadline(app) : '';
  if (isOperationsScreen(lesson) && app.player.position().timeUs > 0) {
    // An incident's captions come from its recording.
    const { IncidentControls } = await import('../../../app/questions/incident-controls.ts');
    new IncidentControls(app).update();
  } else if (screen.kind === 'chapter') {
    // A chapter's caption can depend on the invariant checker, which starts once the app is ready.
    await import('../../../app/background/threaded-checker.ts');
    app.api.setReady();
    await app.api.api.ready;
  }
  await settle();
  return shownStep(app.questions).headline;
}
