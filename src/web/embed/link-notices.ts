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
import { createOpenInAppLink } from './embed-chrome.ts';

/** The notice starts closed, so that it covers nothing of a published run. */
function mountEngineNotice(player: RunPlayer, row: HTMLElement): void {
  const replay = createButton(
    buttonClass('line', styles['action']),
    () => replayWithCurrentEngine(player),
    REPLAY_WITH_CURRENT_ENGINE_LABEL,
  );
  const text = createElement('p', undefined, OLDER_ENGINE_NOTICE);
  const notice = createElement(
    'details',
    undefined,
    createElement('summary', styles['appLink'], 'Older engine'),
    createElement('div', styles['problems'], text, replay),
  );
  const update = (): void => {
    if (!needsEngineNotice(player.run())) notice.remove();
    else if (!notice.parentNode) row.append(notice);
  };
  player.subscribe(update);
  update();
}

/** `lesson` is today's lesson, if the link's own is gone or has changed. */
export function mountLinkNotices(
  player: RunPlayer,
  header: HTMLElement,
  lesson?: LessonName,
): void {
  const row = createElement('div', styles['notices']);
  if (lesson)
    row.append(
      createOpenInAppLink(() => browserUrl.base() + questionFragment(lesson), 'Today’s lesson'),
    );
  header.append(row);
  mountEngineNotice(player, row);
}
