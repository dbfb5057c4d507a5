/** The notices about a link from an earlier release, for an embed or a saved page. */
import {
  REPLAY_WITH_CURRENT_ENGINE_LABEL,
  replayWithCurrentEngine,
} from '../../app/run/current-engine.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { createButton, createElement } from '../../graphics/host/dom.ts';
import type { LessonName } from '../../lessons/names.ts';
import { needsEngineNotice, OLDER_ENGINE_NOTICE } from '../../scenario/links/engine-notice.ts';
import { buttonClass } from '../frame/button-class.ts';
import styles from './embed.module.css';

function createNotice(text: string, label: string, act: () => void): HTMLElement {
  const className = buttonClass('line', styles['action']);
  const notice: HTMLElement = createElement(
    'div',
    styles['problems'],
    createElement('p', undefined, text),
    createButton(className, act, label),
    ' ',
    createButton(className, () => Object.assign(notice, { hidden: true }), 'Dismiss'),
  );
  return Object.assign(notice, { role: 'alert' });
}

/** Keeps the notice in the header for as long as the player's run needs it. */
export function mountEngineNotice(player: RunPlayer, header: HTMLElement): void {
  const replay = (): void => replayWithCurrentEngine(player);
  const notice = createNotice(OLDER_ENGINE_NOTICE, REPLAY_WITH_CURRENT_ENGINE_LABEL, replay);
  const update = (): void => {
    if (!needsEngineNotice(player.run())) notice.remove();
    else if (!notice.parentNode) header.append(notice);
  };
  player.subscribe(update);
  update();
}

/** The host chose this run, so the lesson opens in a new tab. */
export function offerLesson(lesson: LessonName, header: HTMLElement): void {
  const url = browserUrl.base() + questionFragment(lesson);
  const text = 'This lesson has changed, so only its run is shown.';
  header.append(createNotice(text, 'Open today’s lesson', () => open(url, '_blank', 'noopener')));
}
