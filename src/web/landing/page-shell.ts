import { createElement } from '../../graphics/host/dom.ts';
import { questionFragment } from '../../lessons/questions/names.ts';
import { createHeader, type HeaderActions } from '../frame/header.ts';
import type { PageShell } from './landing-page.ts';

/** Connects the first screen to the rest of the app. */
export const createPageShell = (actions: HeaderActions): PageShell => ({
  header: createHeader(actions),
  stage: createElement('main', undefined),
  openQuestions: actions.openQuestions,
  openLesson: (name) => actions.openLink(questionFragment(name)),
  openMenu: actions.openMenu,
  inspect: actions.inspect,
  openFleet: () => actions.openTools('fleet'),
});
