import type { EntityRef } from '../../app/store/app-store.ts';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { createElement } from '../../graphics/host/dom.ts';
import type { LessonName } from '../../lessons/names.ts';
import { createHeader, type Header, type HeaderActions } from '../frame/header.ts';

/**
 * The elements and callbacks that the host of a `SandboxPage` provides. They differ between the
 * full app and an embed.
 */
export interface PageShell {
  /** An embed's header does not say where the reader is. */
  readonly header: Pick<Header, 'root'> & Partial<Header>;
  /** The container for the picture and its caption. */
  readonly stage: HTMLElement;
  /**
   * Opens the list of guided questions. Null where the questions are unavailable, as in an embed.
   */
  readonly openQuestions: (() => void) | null;
  /** An embed leaves these out. */
  readonly openLesson?: (name: LessonName) => void;
  readonly openCompare?: () => void;
  readonly leadTo?: HeaderActions['leadTo'];
  readonly openSize?: HeaderActions['openSize'];
  /** Opens the menu of actions for an entity. */
  openMenu(subject: EntityRef): void;
  /** Only the app has this, and with it a visible menu on each machine and zone. */
  readonly inspect?: (subject: EntityRef) => void;
  /** An embed keeps the behavior that it was published with, so it shows no account of its run. */
  readonly isEmbedded?: boolean;
}

/** Connects the first screen to the rest of the app. */
export const createPageShell = (actions: HeaderActions): PageShell => ({
  header: createHeader(actions),
  stage: createElement('main', undefined),
  openQuestions: actions.openQuestions,
  openLesson: (name) => actions.openLink(questionFragment(name)),
  openCompare: () => actions.openTools('compare'),
  leadTo: actions.leadTo,
  openSize: actions.openSize,
  openMenu: actions.openMenu,
  inspect: actions.inspect,
});
